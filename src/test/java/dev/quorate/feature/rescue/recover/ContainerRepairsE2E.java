package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.ContainerCluster;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The usual disasters under Compose on one host, and under Podman with systemd on three. */
@Tag("hosts")
@Tag("long")
class ContainerRepairsE2E {

    @TempDir
    private Path home;

    private ContainerCluster adopted(String engine, int size) throws IOException {
        var cluster = new ContainerCluster(home, engine, size);
        cluster.adopt();
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "podman"})
    void repairsALostVolumeAndALostQuorum(String engine) throws Exception {
        try (var cluster = adopted(engine, 3)) {
            cluster.loseVolumes("etcd3");
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("member replace etcd3");
            cluster.awaitWrites();

            cluster.loseVolumes("etcd2", "etcd3");
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("recover force-new-cluster");

            assertThat(cluster.shell("etcd1", "ls -A " + cluster.data("etcd1"))).contains(".parked-");
            cluster.assertRepaired(cluster.acknowledged());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12})
    void repairsBitnamisImage(int chart) throws Exception {
        try (var cluster = ContainerCluster.ofBitnami(home, chart)) {
            cluster.adopt();
            cluster.loseVolumes("etcd3");
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("member replace etcd3");
            cluster.awaitWrites();

            cluster.loseVolumes("etcd2", "etcd3");
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("recover force-new-cluster");

            assertThat(cluster.shell("etcd1", "ls " + cluster.data("etcd1"))).contains("data.parked-");
            cluster.assertRepaired(cluster.acknowledged());
        }
    }

    @Test
    void keepsTheDataThatBitnamisScriptDeletesAfterAFatalStart() throws Exception {
        try (var cluster = ContainerCluster.ofBitnami(home, 12)) {
            cluster.adopt();
            cluster.put(
                    "etcd1",
                    "/srv/port-twice.yaml",
                    "services: {etcd3: {environment: {ETCD_LISTEN_METRICS_URLS: 'http://0.0.0.0:2380'}}}");
            cluster.shell(
                    "etcd1", "cd /srv/app && docker compose -f compose.yaml -f ../port-twice.yaml up --no-start etcd3");

            cluster.console().console().run("cluster", "up", "prod", "--yes");

            String inVolume = "cd " + cluster.data("etcd3") + " && ";
            assertThat(cluster.shell("etcd1", inVolume + "grep -rl /app/000 ."))
                    .contains("data.copy-before-start-")
                    .doesNotContain("./data/");
        }
    }

    @Test
    void keepsASurvivorFromJoiningAMajorityThatStartedEmpty() throws Exception {
        try (var cluster = adopted("docker", 3)) {
            cluster.shell("etcd1", "docker stop app-etcd1-1");
            cluster.loseVolumes("etcd2", "etcd3");
            Waits.await("the empty members serve")
                    .until(() -> cluster.shell("etcd1", "docker logs app-etcd2-1 2>&1")
                            .contains("ready to serve client requests"));
            cluster.shell("etcd1", "docker stop app-etcd2-1 app-etcd3-1");
            HostedCluster console = cluster.console();

            assertThat(console.console().run("recover", "prod").output())
                    .contains("do: recover force-new-cluster --from etcd1");
            assertThat(console.refused("cluster up prod --yes"))
                    .contains("etcd1 has writes that the cluster does not have");
            assertThat(cluster.followRecover()).containsExactly("recover force-new-cluster --from etcd1");
            cluster.assertRepaired(cluster.acknowledged());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "podman"})
    void repairsAFullDatabaseAndTheLossOfAllData(String engine) throws Exception {
        try (var cluster = adopted(engine, 3)) {
            cluster.exhaustQuota();
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("space recover");
            cluster.awaitWrites();

            Set<String> saved = cluster.acknowledged();
            cluster.console().run("snapshot save --cluster prod");
            cluster.loseVolumes("etcd1", "etcd2", "etcd3");
            assertThat(cluster.followRecover()).singleElement().asString().startsWith("recover restore");

            cluster.assertRepaired(saved);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "podman"})
    void repairsTheDamagedLogOfASingleMember(String engine) throws Exception {
        try (var cluster = adopted(engine, 1)) {
            Set<String> written = cluster.acknowledged();
            cluster.awaitWrites(); // the database gets a write a moment after the log
            cluster.damage(
                    "for f in member/wal/*.wal; do at=$(grep -abo /app/0 $f | head -n 1 | cut -d: -f1);"
                            + " printf X | dd of=$f bs=1 seek=$at conv=notrunc; done",
                    "etcd1");

            assertThat(cluster.followRecover()).singleElement().asString().startsWith("recover force-new-cluster");

            cluster.assertRepaired(written);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "podman"})
    void restartsBacksUpAndExaminesMembers(String engine) throws Exception {
        try (var cluster = adopted(engine, 3)) {
            HostedCluster console = cluster.console();

            console.run("cluster restart prod --yes");
            console.run("snapshot schedule --cluster prod --every 1h --yes");
            String doctor = console.console().run("doctor", "--cluster", "prod").output();

            assertThat(doctor).isNotBlank().doesNotContain("on a volume", "drift");
            assertThat(cluster.shell("etcd2", "ls /var/backups/etcd/prod")).contains("prod-etcd2-");
            assertThat(console.run("host logs --cluster prod --hosts etcd2 --since 10m")
                            .output())
                    .contains("ready to serve client requests");
            cluster.assertRepaired(cluster.acknowledged());
        }
    }

    /** With containerd's image store, Docker has no GraphDriver. */
    @Test
    void doesNotCallDataErasedThatItCannotSee() throws Exception {
        var console = new HostedCluster(home, TestHosts.containers("docker", 1), 1);
        console.allowSsh();
        console.hosts().run("etcd1", "bash", "-ec", """
                docker run -d --name store --net host %s /usr/local/bin/etcd --data-dir /data
                until docker exec store etcdctl put kept yes; do sleep 1; done
                docker stop store
                printf '%%s\\n' '#!/bin/bash' 'exec /usr/bin/docker "${@//(json .GraphDriver)/(json nil)}"' >/usr/local/bin/docker
                chmod +x /usr/local/bin/docker""".formatted(ContainerCluster.IMAGE));

        assertThat(console.console()
                        .run("recover", "--hosts", console.address(1))
                        .text())
                .contains("docker start store")
                .doesNotContain("erased", "no data");
    }
}
