package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.diagnosis.rules.BrokenCluster;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.audit.HarmlessText;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvidenceArchiveTest {

    private final HarmlessFiles files = new HarmlessFiles(HarmlessText.knowing(List.of("etcd1")));

    @TempDir
    private Path directory;

    @Test
    void isAnArchiveThatTarReadsAndOnlyItsOwnerMay() throws Exception {
        Path file = directory.resolve("cases/a.tar.gz");
        EvidenceArchive archive = new EvidenceArchive(
                spec -> {
                    throw new AssertionError("there are no hosts");
                },
                Clock.systemUTC(),
                Clock.systemUTC());
        AssessedCluster cluster = new AssessedCluster(
                "prod",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                settings(),
                Optional.empty(),
                Optional.empty());

        archive.save(cluster, new BrokenCluster().serving().stopped(2, 9).off().assessment(), file);

        assertThat(Shell.run(directory, List.of("tar", "-tzf", file.toString())))
                .isEqualTo("version.txt\nassessment.txt\nassessment.json\nevidence.json\n");
        assertThat(Shell.run(directory, List.of("tar", "-xOzf", file.toString(), "version.txt")))
                .isEqualTo("quorate development (commit unknown)\n");
        assertThat(Shell.run(directory, List.of("tar", "-xOzf", file.toString(), "assessment.txt")))
                .contains("etcd2", "cluster up prod");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void noFileOfTheArchiveHasASecretOfAHost() throws Exception {
        KnownCluster known = KnownCluster.of(
                ClusterDocument.parse(
                        directory.resolve("cluster.yaml"), "{name: prod, members: [{name: etcd1, address: 10.0.0.1}]}"),
                new ClusterDirectory(directory.resolve("prod")));
        FakeHost host = new FakeHost("etcd1")
                .withService("etcd", ServiceStatus.State.RUNNING)
                .answeringBeginning("ls", "")
                .withLog("+ etcdctl --user root:Zq7 get a")
                .withFile(known.spec().service().file(), "Environment=ETCDCTL_USER=root:Zq7", FileAccess.PUBLIC);
        ClusterHosts hosts = _ -> new ClusterHosts.Hosts() {
            @Override
            public Host of(NodeSpec member) {
                return host;
            }

            @Override
            public void close() {}
        };
        AssessedCluster cluster = new AssessedCluster(
                "prod",
                "",
                Optional.of(known),
                Optional.empty(),
                Optional.empty(),
                settings(),
                Optional.empty(),
                Optional.empty());
        Path file = directory.resolve("a.tar.gz");

        new EvidenceArchive(hosts, Clock.systemUTC(), Clock.systemUTC())
                .save(cluster, new BrokenCluster().serving("no login with Zq7").assessment(), file);

        assertThat(Shell.run(directory, List.of("tar", "-tzf", file.toString())))
                .contains("log.txt", "etcd.service");
        assertThat(Shell.run(directory, List.of("tar", "-xOzf", file.toString())))
                .doesNotContain("Zq7");
    }

    @Test
    void configurationsKeepOnlyKnownOptions() {
        assertThat(files.configuration("""
                        # root:Zq7
                        ETCD_NAME="etcd1" # Zq7
                        ETCDCTL_USER=root:Zq7
                        ETCD_INITIAL_CLUSTER=etcd1=https://10.0.0.1:2380,etcd2=https://[fd00::2]:2380
                        ETCD_ADVERTISE_CLIENT_URLS=https://ann:Zq7@10.0.0.1:2379
                        ETCD_DISCOVERY=https://discovery.example/Zq7
                        initial-cluster-token: Zq7
                        snapshot-count: 5000
                        client-transport-security:
                          key-file: /etc/etcd/member.key
                        -----BEGIN EC PRIVATE KEY-----
                        Zq7=
                            - --data-dir=/var/lib/etcd
                            - --discovery-password=Zq7
                            - name: ROOT_PASSWORD
                              value: Zq7
                            - value: 123456
                        """)).isEqualTo("""
                        # ***
                        ETCD_NAME=etcd1
                        ETCDCTL_USER=***
                        ETCD_INITIAL_CLUSTER=etcd1=https://10.0.0.1:2380,etcd2=https://[fd00::2]:2380
                        ETCD_ADVERTISE_CLIENT_URLS=***
                        ETCD_DISCOVERY=***
                        initial-cluster-token: ***
                        snapshot-count: 5000
                        client-transport-security:
                          key-file: /etc/etcd/member.key
                        ***
                        ***=
                            --data-dir=/var/lib/etcd
                            --discovery-password=***
                            - name: ROOT_PASSWORD
                              value: ***
                            - value: ***""");
    }

    @Test
    void unitsKeepOnlyKnownDirectives() {
        assertThat(files.configuration("""
                        [Service]
                        Description=Zq7
                        Environment="ETCD_NAME=etcd1" "ETCD_PASSWORD=a Zq7" HTTPS_PROXY=http://ann:Zq7@proxy:3128
                        ExecStartPre=/usr/bin/fetch \\
                          --name Zq7
                        ExecStart=/usr/bin/etcd --name etcd1 \\
                          ; Zq7
                          --discovery-user root:Zq7 --client-cert-auth
                        ExecStartPost=etcdctl --user root:Zq7 endpoint health
                        Restart=on-failure
                        """)).isEqualTo("""
                        [Service]
                        Description=***
                        Environment=ETCD_NAME=etcd1 ETCD_PASSWORD=***
                        ExecStartPre=***
                            ***
                        ExecStart=/usr/bin/etcd --name=etcd1
                        # ***
                            --discovery-user=*** --client-cert-auth
                        ExecStartPost=***
                        Restart=on-failure""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'level':'warn','ts':'1','msg':'unrecognized environment variable','environment-variable':'ETCD_A=Zq7'}",
                "{'level':'info','ts':'1','msg':'recognized','variable-name':'ETCD_A','variable-value':'Zq7'}",
                "{'level':'warn','ts':'1','msg':'apply request took too long','request':'key:/Zq7','steps':['Zq7']}",
                "{'level':'info','ts':'1','msg':'Running: ','args':['etcd','--discovery-password','Zq7']}",
                "{'level':'fatal','ts':'1','msg':'failed','error':'parse https://ann:Zq7@a: invalid','nested':{'id':'Zq7'}}",
                "{'level':'info','ts':'1','msg':'another program has logged in with Zq7','caller':'Zq7'}",
                "{'token':'Zq7'}",
                "{'level':'info','msg':'Zq7",
                "2026-01-02 03:04:05.000000 I | pkg/flags: recognized and used environment variable ETCD_A=Zq7",
                "2026-01-02 03:04:05.000000 W | etcdserver: read-only range request 'key:/Zq7 ' with result 'size:5' took too long",
                "+ etcdctl --user root:Zq7 get a",
                "error: login with Zq7 failed",
                "the password is Zq7",
            })
    void logsKeepNothingThatIsUnknown(String line) {
        for (String secret : List.of("Zq7", "secret1", "my-secret-key", "0123456789abcdef0123456789abcdef")) {
            assertThat(files.log(List.of(line.replace('\'', '"').replace("Zq7", secret))))
                    .doesNotContain(secret);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'level':'warn','ts':'2026-01-02T03:04:05.123456Z','caller':'rafthttp/probing_status.go:68','msg':'prober detected unhealthy status',"
                        + "'remote-peer-id':'8e9e05c52164694d','term':3,'error':'dial tcp 10.0.0.2:2380: connect: connection refused'}",
                "2026-01-02 03:04:05.000000 C | etcdmain: open /var/lib/etcd/member/snap/db: permission denied",
                "etcd.service: Main process exited, code=exited, status=1/FAILURE",
                "\tgo.etcd.io/bbolt@v1.3.11/tx.go:534 +0x7b",
            })
    void logsKeepWhatExplainsAFailure(String line) {
        String logged = line.replace('\'', '"');

        assertThat(files.log(List.of(logged))).isEqualTo(logged);
    }

    private static EtcdSettings settings() {
        return new EtcdSettings(
                List.of(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }
}
