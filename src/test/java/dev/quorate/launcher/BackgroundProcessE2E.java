package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.TestCertificates;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** When a background process is used, replaced and ended. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackgroundProcessE2E {

    private EtcdCluster cluster;
    private BackgroundScripts scripts;

    @BeforeAll
    void startEtcd() {
        cluster = EtcdCluster.of(EtcdBinaries.V3_5).members(1).mutualTls().start();
    }

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        scripts = new BackgroundScripts(home, cluster);
    }

    @AfterEach
    void stop() throws IOException {
        scripts.close();
    }

    @AfterAll
    void stopEtcd() {
        cluster.close();
    }

    @Test
    void endsWhenIdleAndHoldsNothingOfItsScript() throws Exception {
        String output = scripts.run("""
            ( flock 200; q put idle 1 ) 200>lock 7>&1 | cat; flock -n lock echo free
            QUORATE_PERSIST=1ms q get idle
            """);

        assertThat(output).isEqualTo("OK\nfree\nidle\n1\n");
        assertThat(scripts.kept.starts()).isOne();
        Waits.await("the end").until(() -> scripts.kept.running().isEmpty());
        assertThat(scripts.kept.files()).isEmpty();
    }

    @Test
    void aChangeIsNotSentAgainAfterTheProcessWasKilled() throws Exception {
        String output = scripts.run("""
            mkfifo open; exec 5<>open
            "$QUORATE" put once <open & launcher=$!
            reading $launcher; kill -KILL $(kept); wait $launcher; echo $?
            q put once 1; e get once -w fields | grep Version
            """);

        assertThat(output).isEqualTo("""
            Error: the background process exited during this command; a change may or may not have been made
            Hint: check the result before you run the command again
            2
            OK
            "Version" : 1
            """);
        assertThat(scripts.kept.starts()).isEqualTo(2);
    }

    @Test
    void aCertificateThatWasRewrittenInPlaceIsRead() throws Exception {
        TestCertificates.Pair foreign = cluster.certificates().foreignClient();
        scripts.variables.put("CERT", foreign.certificate().toString());
        scripts.variables.put("KEY", foreign.key().toString());

        String output = scripts.run("""
            cp $ETCDCTL_CERT cert; cp $ETCDCTL_KEY key; touch -d @1 cert key
            q --cert cert --key key put rewritten 1
            cat $CERT >cert; cat $KEY >key; touch -d @1 cert key
            q --cert cert --key key --dial-timeout 1s put rewritten 2 2>/dev/null; echo $?; e get rewritten
            """);

        assertThat(output).isEqualTo("OK\n2\nrewritten\n1\n");
        assertThat(scripts.kept.starts()).isOne();
    }

    @Test
    void aBadValueIsOneError() throws Exception {
        assertThat(scripts.run("QUORATE_PERSIST=10 q put bad 1; echo $?; e get bad"))
                .isEqualTo("""
            Error: invalid idle timeout for the background process: QUORATE_PERSIST=10
            Hint: set it to a duration such as 30s, 10m or 1h, or to 0 to disable the background process
            128
            """);
        assertThat(scripts.kept.files()).isEmpty();
    }

    @Test
    void aDirectoryThatOthersCanReadIsNotUsed() throws Exception {
        String output = scripts.run("q put open 1; chmod 755 $XDG_RUNTIME_DIR/*; q get open");

        assertThat(output).matches("OK\nWarning: QUORATE_PERSIST is ignored: .* with mode 700\nopen\n1\n");
        Waits.await("the end").until(() -> scripts.kept.running().isEmpty());
    }

    @Test
    @Tag("long")
    void pathsMeanWhatTheyMeanToTheCaller() throws Exception {
        String output = scripts.run("""
            mkdir a b; echo A >a/value; echo B >b/value
            cd a; q put path --from-file value; cd ../b; q get path
            q put path --from-file value; e get path
            q put path --from-file /dev/fd/7 7<../a/value; e get path
            cp "$ETCDCTL_CACERT" ca; echo A >../a/other
            q endpoint health --cacert ca | grep -c 'is healthy'; q put path @other; cd ../a; q put path @other
            """);

        assertThat(output)
                .startsWith("OK\npath\nA\n\nOK\npath\nB\n\nOK\npath\nA\n\n1\nOK\n")
                .containsOnlyOnce("--from-file other");
        assertThat(scripts.kept.starts())
                .as("one background process, and one process for /dev/fd/7")
                .isEqualTo(2);
    }

    @Test
    void parallelCommandsWaitForOneProcessWhichCanBeListedAndStopped() throws Exception {
        String output = scripts.run("""
            seq 100 | xargs -P80 -I{} "$QUORATE" put parallel/{} {} | grep -c OK
            [ "$(q jobs --persist | cut -d, -f1)" = "$(kept)" ] && echo listed
            q stop --persist
            """);

        assertThat(output).startsWith("100\nlisted\nstopped the background process ");
        assertThat(scripts.kept.starts())
                .as("the background process, jobs and stop")
                .isEqualTo(3);
        Waits.await("the end of the process").until(() -> scripts.kept.running().isEmpty());
    }

    @Test
    @Tag("long")
    void aContextThatWasProtectedMeanwhileRefuses() throws Exception {
        String output = scripts.run("""
            q context save prod &>/dev/null; export QUORATE_CLUSTER=prod
            q put guarded 1; q protect &>/dev/null; q put guarded 2 2>/dev/null; echo $?; e get guarded
            """);

        assertThat(output).isEqualTo("OK\n3\nguarded\n1\n");
        assertThat(scripts.kept.starts()).isEqualTo(3);
    }

    @Test
    @Tag("long")
    void anotherBuildOrOtherOptionsGetAnotherProcess() throws Exception {
        scripts.run("""
            root=${QUORATE%/scripts/*}; mkdir -p copy/target/quorate; cp -r $root/scripts copy
            cp -p $root/target/quorate/{quorate.jar,commands,java-home} copy/target/quorate
            q get k; copy/scripts/quorate get k; copy/scripts/quorate get k; TZ=Asia/Tokyo q get k; q get k
            """);
        assertThat(scripts.kept.starts()).isEqualTo(3);

        scripts.run("jar=copy/target/quorate/quorate.jar; cp -p $jar new; mv new $jar; copy/scripts/quorate get k");

        assertThat(scripts.kept.starts()).isEqualTo(4);
        Waits.await("the end of the old build")
                .until(() -> scripts.kept.running().size() == 3);
    }

    @Test
    @Tag("long")
    void aStoppedProcessIsPassedOver() throws Exception {
        assertThat(scripts.run("q put stopped 1; kill -STOP $(kept); q get stopped"))
                .isEqualTo("OK\nstopped\n1\n");
    }

    @Test
    @Tag("long")
    void noKillAtAnyMomentSendsAWriteTwice() throws Exception {
        String output = scripts.run("""
            for round in $(seq 66); do
                q get k
                "$QUORATE" put killed/$round x &>/dev/null & victim=$! launcher=$!
                if (( round % 11 == 0 )); then victim=$(kept); fi
                sleep 0.0$((round % 3))$((round % 10)); { kill -KILL $victim; wait $launcher; } 2>/dev/null
                if [ $? = 0 ] && [ -z "$(e get killed/$round)" ]; then echo lost $round; fi
            done
            e get killed/ --prefix -w fields | grep '"Version"' | sort -u
            """);

        assertThat(output).isEqualTo("\"Version\" : 1\n");
        assertThat(scripts.kept.starts()).as("killed launchers use up no slots").isLessThan(15);
    }

    @Test
    @Tag("long")
    void aLoginIsKeptOnlyWhileItHolds(@TempDir Path home) throws Exception {
        try (EtcdCluster own =
                        EtcdCluster.of(EtcdBinaries.V3_5).members(1).mutualTls().start();
                BackgroundScripts others = new BackgroundScripts(home, own)) {
            TestCertificates.Pair root = own.certificates().client("root");
            others.variables.put("ETCDCTL_CERT", root.certificate().toString());
            others.variables.put("ETCDCTL_KEY", root.key().toString());

            String output = others.run("""
                try() { q --user $1 put k v &>/dev/null; echo $1 $?; }
                try ann:none
                { e user add root:old; e user grant-role root root; e auth enable; } &>/dev/null
                try ann:none; try root:old; try root:wrong
                echo new | e user passwd root --interactive=false >/dev/null
                try root:old; try root:new
                """);

            assertThat(output.replaceAll(" [1-9]", " refused"))
                    .isEqualTo(
                            "ann:none 0\nann:none refused\nroot:old 0\nroot:wrong refused\nroot:old refused\nroot:new 0\n");
        }
    }

    @Test
    @Tag("long")
    void aMemberThatHasHungSinceTheLastLineGetsNoWrite(@TempDir Path home) throws Exception {
        try (EtcdCluster own = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
                BackgroundScripts others = new BackgroundScripts(home, own)) {
            String follower = others.run("e endpoint status | grep -m1 ', false, false, ' | cut -d, -f1")
                    .strip();
            EtcdServer first = own.servers().stream()
                    .filter(server -> follower.endsWith(server.authority()))
                    .findFirst()
                    .orElseThrow();
            others.variables.merge("ETCDCTL_ENDPOINTS", follower, (all, one) -> one + "," + all);
            others.run("q put k 1");

            first.freeze();

            assertThat(others.run("q put k 2")).isEqualTo("OK\n");
            first.thaw();
        }
    }
}
