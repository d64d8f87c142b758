package dev.quorate.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberContainerTest {

    private static final ContainerName ID = new ContainerName("docker", "milvus-etcd", Optional.empty());
    private static final String RUN = "word=/opt/bitnami/scripts/etcd/run.sh";
    private static final String VOLUME = "mount=/srv/volumes/etcd\n/etcd\ntrue\n\n";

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
                        "word=etcd", "word=--data-dir", "word=/etcd/a/data", VOLUME, "mount=/disk\n/etcd/a\ntrue\n\n")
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

    private static MemberContainer bitnami(String target, String... items) {
        return inspected(
                        "word=/opt/bitnami/scripts/etcd/entrypoint.sh",
                        "mount=/srv/volume\n" + target + "\ntrue\n\n",
                        String.join("\0", items))
                .orElseThrow();
    }

    @Test
    void readsTheSettingsThatBitnamisScriptsGiveEtcd() {
        MemberContainer member =
                bitnami("/bitnami/etcd", RUN, "variable=ETCD_DATA_DIR=/ignored", "variable=ETCD_ROOT_PASSWORD=secret");

        assertThat(member.onHost(Setting.DATA_DIR)).contains(Path.of("/srv/volume/data"));
        assertThat(member.limitation()).isEmpty();
        assertThat(new TemporaryContainer(member, "default=http://etcd:2380").options())
                .contains(
                        "--entrypoint=/opt/bitnami/etcd/bin/etcd", "--env=ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379")
                .noneMatch(option -> option.contains("secret"));
    }

    @Test
    void ignoresOtherVariablesIfBitnamisScriptsWriteAConfigurationFile() {
        MemberContainer member = bitnami(
                "/bitnami/etcd",
                RUN,
                "variable=ETCD_NAME=ignored",
                "variable=ETCD_CFG_NAME=a",
                "variable=ETCD_CFG_CLIENT_CERT_FILE=/tls/a.crt");

        assertThat(member.memberName()).isEqualTo("a");
        assertThat(member.settings().get(Setting.CERT_FILE)).contains("/tls/a.crt");
        assertThat(member.withoutVolume()).containsExactly(Path.of("/a.etcd"));
    }

    @Test
    void readsTheFlagsOfACommandThatSkipsBitnamisSetup() {
        MemberContainer member = bitnami("/bitnami/etcd", "word=etcd", "word=--name=a");

        assertThat(member.memberName()).isEqualTo("a");
        assertThat(member.onHost(Setting.DATA_DIR)).contains(Path.of("/srv/volume/data"));
        assertThat(member.hasStartScript()).isFalse();
    }

    @Test
    void keepsOldDataWhereBitnamisScriptCannotDeleteIt() {
        assertThat(bitnami("/bitnami/etcd", RUN).parksBesideData()).isTrue();
        assertThat(bitnami("/bitnami/etcd/data", RUN, "user=1001").parksBesideData())
                .isFalse();
        assertThat(bitnami("/bitnami/etcd/data", RUN, "user=1001").limitation()).isEmpty();
        assertThat(bitnami("/bitnami/etcd/data", RUN, "user=root")
                        .limitation()
                        .orElseThrow()
                        .reason())
                .contains("can delete all of its volume");
    }

    @Test
    void knowsTheNamesInItsCertificate(@TempDir Path directory) throws Exception {
        String certificate = Files.readString(
                new TestCertificates(directory).misnamedServer().certificate());
        FakeHost host =
                new FakeHost("host").withFile(Path.of("/srv/volumes/etcd/a.crt"), certificate, FileAccess.PUBLIC);
        ContainerDefinition definition = inspected(
                        "word=/bin/etcd",
                        "word=--cert-file=/etcd/a.crt",
                        "word=--listen-client-urls=https://0.0.0.0:2379",
                        VOLUME)
                .orElseThrow()
                .definition();
        MemberContainer member = MemberContainer.of(host, definition).orElseThrow();

        assertThat(member.hasCertificateFor("etcd.example")).isTrue();
        assertThat(member.hasCertificateFor("127.0.0.1")).isFalse();
    }

    @Test
    void refusesATaskOfSwarmAndAPrivateUserNamespace() {
        assertThat(limitation("word=etcd", "word=--data-dir=/etcd", VOLUME, "label com.docker.swarm.service.id=k2"))
                .contains("Docker Swarm");
        assertThat(limitation("word=etcd", "word=--data-dir=/etcd", VOLUME, "userns=private"))
                .contains("user namespace");
    }

    @Test
    void joinsWithTheLabelsTheSecurityOptionsAndTheFixedAddressOfPodman() {
        MemberContainer member = inspected(
                        "word=/run/podman-init",
                        "word=--",
                        "word=etcd",
                        "mount=/srv/etcd\n/etcd\ntrue\n\nZ",
                        "mount=/pki\n/pki\nfalse\n\nro,z",
                        "security=label=level:s0:c1,c2",
                        "security=seccomp={\"defaultAction\":1}",
                        "privileged=true",
                        "userns=host",
                        "created=podman",
                        "created=run",
                        "created=--ip",
                        "created=10.89.0.7")
                .orElseThrow();

        assertThat(new TemporaryContainer(member, "default=http://etcd:2380").options())
                .contains(
                        "--volume=/srv/etcd:/etcd:Z",
                        "--volume=/pki:/pki:ro,z",
                        "--security-opt=label=level:s0:c1,c2",
                        "--privileged",
                        "--userns=host",
                        "--ip=10.89.0.7")
                .noneMatch(option -> option.contains("seccomp"));
    }

    @Test
    void findsTheFilesOfAVolumeOnlyWhereTheyAreWhileTheContainerIsStopped() throws Exception {
        MemberContainer bound = onVolume("driver=local\0option type=none\0option o=bind\0option device=/srv/etcd");

        assertThat(bound.onHost(Setting.DATA_DIR)).contains(Path.of("/srv/etcd"));
        assertThat(bound.limitation()).isEmpty();
        assertThat(onVolume("driver=local").onHost(Setting.DATA_DIR)).contains(Path.of("/volumes/data"));
        for (String other : List.of("driver=rexray", "driver=local\0option type=ext4\0option device=/dev/sdb")) {
            assertThat(onVolume(other).limitation().orElseThrow().reason()).contains("data is mounted only while");
        }
    }

    private static MemberContainer onVolume(String volume) throws InterruptedException {
        FakeHost host = new FakeHost("host")
                .answeringBeginning(
                        "sh -c",
                        "word=etcd\0word=--data-dir=/etcd\0mode=host\0mount=/volumes/data\n/etcd\ntrue\ndata\nz\0")
                .answeringBeginning("docker volume inspect", "path=/volumes/data\0" + volume + "\0\n");
        return MemberContainer.require(host, ID);
    }

    @ParameterizedTest
    @CsvSource({
        "true host invalid IP, 127.0.0.1",
        "true host, 127.0.0.1",
        "true bridge invalid IP 172.18.0.2, 172.18.0.2",
        "true app_default,"
    })
    void reachesOnlyAContainerOnTheNetworkOfTheHostAtLoopback(String printed, String address) throws Exception {
        assertThat(new ContainerInspector(new FakeHost("host").answeringBeginning("sh -c", printed)).address(ID))
                .isEqualTo(Optional.ofNullable(address));
    }

    @Test
    void knowsTheIdsOnTheHostWhenDockerRemapsUsers() throws Exception {
        FakeHost host = new FakeHost("host")
                .answeringBeginning(
                        "docker info", "[name=seccomp,profile=default name=userns] /var/lib/docker/100000.200000\n");

        assertThat(new ContainerInspector(host)
                        .idOffset(inspected("word=etcd").orElseThrow().definition()))
                .isEqualTo(new ContainerInspector.IdOffset(100_000, 200_000));
        assertThat(new ContainerInspector(host)
                        .idOffset(inspected("word=etcd", "userns=host")
                                .orElseThrow()
                                .definition()))
                .isEqualTo(new ContainerInspector.IdOffset(0, 0));
    }
}
