package dev.quorate.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberContainerTest {

    private static final ContainerName ID = new ContainerName("docker", "milvus-etcd", Optional.empty());
    private static final String VOLUME = "mount=/srv/volumes/etcd\n/etcd\ntrue\n";

    private static Optional<MemberContainer> inspected(String... items) {
        String text = String.join("\0", items) + "\0image=etcd:v3.5.18\0id=sha256:1\0mode=app\0network=app\n\netcd\0";
        return MemberContainer.of(new FakeHost("host"), ContainerInspector.parse(ID, text));
    }

    private static String limitation(String... items) {
        return inspected(items)
                .orElseThrow()
                .limitation()
                .map(StepState.Blocked::reason)
                .orElse("");
    }

    @Test
    void findsTheDataOnTheHostThroughTheInnermostMount() {
        MemberContainer member = inspected(
                        "word=etcd", "word=--data-dir", "word=/etcd/a/data", VOLUME, "mount=/disk\n/etcd/a\ntrue\n")
                .orElseThrow();

        assertThat(member.onHost(Setting.DATA_DIR)).contains(Path.of("/disk/data"));
        assertThat(member.memberName()).isEqualTo("default");
        assertThat(member.limitation()).isEmpty();
    }

    @Test
    void readsTheCommandBehindAnEntryPointOrInAShell() {
        assertThat(inspected("word=/bin/sh", "word=/entrypoint.sh", "word=etcd", "word=--name=a")
                        .map(MemberContainer::memberName))
                .contains("a");
        assertThat(inspected("word=/bin/sh", "word=-c", "word=exec etcd --name $N", "variable=N=b")
                        .map(MemberContainer::memberName))
                .contains("b");
    }

    @Test
    void ignoresContainersThatDoNotRunAMember() {
        assertThat(inspected("word=etcdctl", "word=watch")).isEmpty();
        assertThat(inspected("word=/app", "word=--store", "word=etcd")).isEmpty();
        assertThat(inspected("word=etcd", "word=grpc-proxy", "word=start")).isEmpty();
    }

    @Test
    void namesWhatRulesOutARepair() {
        assertThat(limitation("word=etcd", VOLUME)).contains("does not keep /default.etcd on a volume");
        assertThat(limitation("word=etcd", "word=--data-dir=/etcd", "word=--wal-dir=/log", VOLUME))
                .contains("does not keep /log on a volume");
        assertThat(limitation("word=/opt/bitnami/scripts/etcd/entrypoint.sh")).contains("Bitnami");
        assertThat(limitation("word=etcd", "word=--data-dir=/etcd", VOLUME, "remove=true"))
                .contains("removed or replaced when it stops");
        assertThat(limitation("word=etcd", "word=--data-dir=/etcd", VOLUME, "mode=container:1"))
                .contains("network of a pod");
    }

    @Test
    void joinsWithTheOwnersSettingsExceptThoseThatCreateACluster() {
        MemberContainer member = inspected(
                        "word=etcd",
                        "word=--data-dir=/etcd",
                        "word=--force-new-cluster",
                        "variable=ETCD_INITIAL_CLUSTER_STATE=new",
                        VOLUME,
                        "port=2380/tcp\n{\"HostIp\":\"10.0.0.1\",\"HostPort\":\"12380\"}")
                .orElseThrow();

        assertThat(new TemporaryContainer(member, "default=http://etcd:2380").options())
                .contains(
                        "--volume=/srv/volumes/etcd:/etcd",
                        "--network=app",
                        "--network-alias=etcd",
                        "--publish=10.0.0.1:12380:2380/tcp",
                        "--env=ETCD_DATA_DIR=/etcd",
                        "--env=ETCD_INITIAL_CLUSTER_STATE=existing")
                .noneMatch(option -> option.contains("FORCE_NEW_CLUSTER"))
                .endsWith("sha256:1");
    }
}
