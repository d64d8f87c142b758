package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.patroni.EtcdAccess;
import dev.quorate.testing.patroni.PatroniCluster;
import dev.quorate.testing.patroni.PatroniNode;
import dev.quorate.testing.patroni.RowWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real Patroni loses no committed row when etcd goes back to a time at which pg1 led. Since then pg2 has become the primary, and pg1
 * lacks its rows. pg1 reaches the recovered etcd first.
 */
@Timeout(900)
class PatroniRecoveryIT {

    @TempDir
    private Path home;

    private final List<AutoCloseable> started = new ArrayList<>();
    private LocalCluster etcd;
    private PatroniCluster patroni;
    private RowWriter writer;
    private String login = "";

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    void aRestoreDoesNotPromoteTheFormerLeader() {
        startEtcd(1);
        startPatroni(2, false);
        run("snapshot save " + home.resolve("old.db"));
        leavePg1Behind();
        patroni.node("pg2").killPatroni();

        String printed = run("recover restore %s lab --yes".formatted(home.resolve("old.db")));

        PatroniNode former = patroni.node("pg1");
        patroni.await(
                "pg1's decision", () -> former.isPrimary() || former.log().contains("PAUSE: removed leader lock"));
        assertThat(former.isPrimary()).isFalse();
        var steps = new PrintedPatroniSteps(patroni, printed);
        steps.start(patroni.node("pg2"));
        patroni.await("pg2 as the leader", () -> steps.run("list", "").matches("(?s).*\\| pg2 [^\\n]* Leader.*"));
        steps.run("resume", "");
        assertNoRowLost();
    }

    /** With {@code crash}, PostgreSQL is stopped on all nodes too. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2, false, false", "3, true, false", "3, false, true"})
    void aRestoreLosesNoRow(int nodes, boolean failsafe, boolean crash) {
        startEtcd(3);
        enableAuthentication();
        startPatroni(nodes, failsafe);
        run("snapshot save " + home.resolve("old.db"));
        leavePg1Behind();
        if (crash) {
            patroni.nodes().forEach(PatroniNode::crash);
        }

        restartAndResume(run("recover restore %s lab --yes".formatted(home.resolve("old.db"))));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void aLostQuorumWithALaggingSurvivorLosesNoRow(int nodes, boolean failsafe) throws Exception {
        loseTheQuorum(nodes, failsafe);

        String printed = run("recover force-new-cluster lab --yes");

        assertThat(printed).contains("/service/shop/leader (held by pg1)");
        restartAndResume(printed);
    }

    @Tag("long")
    @Test
    void unchangedKeysLoseNoRowIfPatroniIsPausedByHand() throws Exception {
        loseTheQuorum(2, false);
        String recovery = "recover force-new-cluster lab --keys-unchanged";
        assertThat(run(recovery + " --dry-run")).contains("Stop Patroni on every node before etcd starts");
        patroni.nodes().forEach(PatroniNode::stop);

        String printed = run(recovery + " --yes");

        new PrintedPatroniSteps(patroni, printed).run("edit-config", "");
        run("del /service/shop/failover");
        restartAndResume(printed);
    }

    /** Only etcd1 keeps its data, which is from before the switchover. */
    private void loseTheQuorum(int nodes, boolean failsafe) throws Exception {
        startEtcd(3);
        enableAuthentication();
        startPatroni(nodes, failsafe);
        etcd.host("etcd1").services().stop("etcd");
        writer.awaitMore(10);
        leavePg1Behind();
        etcd.close();
        for (String member : List.of("etcd2", "etcd3")) {
            etcd.host(member).files().delete(etcd.layout(member).node().data());
        }
        PatroniNode primary = patroni.node("pg2");
        if (failsafe) {
            patroni.await("failsafe mode", () -> primary.log().contains("because failsafe mode is enabled"));
            writer.awaitMore(10);
        } else {
            patroni.await("the demotion of pg2", () -> !primary.isPrimary() && primary.isRunning());
        }
    }

    private void restartAndResume(String printed) {
        var steps = new PrintedPatroniSteps(patroni, printed);
        for (PatroniNode node : patroni.nodes()) {
            node.stop();
            int before = node.log().length();
            steps.start(node);
            patroni.await(
                    "three decisions of " + node.name(),
                    () -> node.log().substring(before).split("PAUSE: |no action", -1).length > 3);
            assertThat(patroni.node("pg1").isPrimary()).isFalse();
        }
        steps.resume();
        assertNoRowLost();
    }

    private void assertNoRowLost() {
        writer.awaitMore(3);
        assertThat(writer.lost()).as(patroni.logs()).isEmpty();
        patroni.repairReplication(patroni.node("pg1"));
        patroni.awaitLeader(patroni.primaries().getFirst());
        assertThat(writer.lost()).isEmpty();
        assertThat(patroni.patronictl("list")).doesNotContain("Maintenance mode");
    }

    private void leavePg1Behind() {
        patroni.switchOverTo(patroni.node("pg2"));
        patroni.cutReplication(patroni.node("pg1"));
        writer.awaitMore(5);
    }

    private void startEtcd(int members) {
        etcd = LocalCluster.of(home, members);
        started.add(etcd);
        etcd.up();
        run("cluster up lab --yes; pki issue patroni --profile client --subject /O=patroni");
    }

    private void enableAuthentication() {
        run("user add root:r; user grant-role root root; user add patroni:p; role add patroni;"
                + " role grant-permission patroni readwrite /service/ --prefix; user grant-role patroni patroni");
        login = " --user root:r";
        run("auth enable --yes");
    }

    private void startPatroni(int nodes, boolean failsafe) {
        var pki = etcd.known().pki(Clock.systemUTC());
        EtcdAccess access = EtcdAccess.plain(etcd.known().spec().members().stream()
                        .map(member -> member.address() + ":2379")
                        .toList())
                .withTls(
                        pki.authorityFile(),
                        pki.directory().resolve("patroni.crt"),
                        pki.directory().resolve("patroni.key"));
        patroni = PatroniCluster.in(home.resolve("patroni"))
                .withNodes(nodes)
                .withFailsafe(failsafe)
                .start(login.isEmpty() ? access : access.withLogin("patroni", "p"));
        started.add(patroni);
        writer = RowWriter.start(patroni);
        started.add(writer);
        writer.awaitMore(1);
    }

    private String run(String script) {
        return new Program(home).findingEtcd().scriptSucceeds(script + login).text();
    }
}
