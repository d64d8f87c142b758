package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.patroni.EtcdAccess;
import dev.quorate.testing.patroni.PatroniCluster;
import dev.quorate.testing.patroni.PatroniNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real Patroni keeps its rows, its slots and its role when a restore takes its settings back, and the operator follows the printed steps. */
@Tag("long")
@Timeout(900)
class PatroniSettingsIT {

    @TempDir
    private Path home;

    private final List<AutoCloseable> started = new ArrayList<>();
    private LocalCluster etcd;
    private EtcdAccess access;
    private PatroniCluster patroni;
    private String position = "";

    @BeforeEach
    void startEtcd() {
        etcd = LocalCluster.of(home, 1);
        started.add(etcd);
        etcd.up();
        run("cluster up lab --yes; pki issue patroni --gateway");
        var pki = etcd.known().pki(Clock.systemUTC());
        access = EtcdAccess.plain(
                        List.of(etcd.known().spec().members().getFirst().address() + ":2379"))
                .withTls(
                        pki.authorityFile(),
                        pki.directory().resolve("patroni.crt"),
                        pki.directory().resolve("patroni.key"));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    void aPromotedClusterKeepsItsRowsAndItsSlot() {
        startStandby(2);
        save();
        promote();

        follow(restore("--yes"));

        assertNothingLost();
    }

    @Test
    void aSlotThatWasAddedSinceKeepsItsPosition() {
        patroni = PatroniCluster.in(home.resolve("patroni"))
                .withNodes(1)
                .withTtl(20)
                .start(access);
        started.add(patroni);
        patroni.write("create table orders (id int)");
        save();
        addSlotAndRows();

        follow(restore("--yes"));

        assertNothingLost();
    }

    /** With the leader key of a standby cluster, the demoted primary would be rewound to the old site during the pause. */
    @Test
    void aPromotedClusterThatHasLostEtcdKeepsItsRowsAndItsSlot() throws Exception {
        startStandby(1);
        save();
        promote();
        etcd.close();
        etcd.host("etcd1").files().delete(etcd.layout("etcd1").node().data());
        patroni.await("the demotion", () -> !leader().isPrimary() && leader().isRunning());

        assertThat(restore("--dry-run")).contains("could not compare them", "copy patroni.dynamic.json");
        Files.copy(home.resolve("patroni/pg1/data/patroni.dynamic.json"), home.resolve("copy.json"));
        String printed = restore("--yes");

        patroni.await("six cycles", () -> leader().log().split("PAUSE: ", -1).length > 6 && leader().isRunning());
        assertThat(leader().sql("select count(*) from orders"))
                .as(patroni.logs())
                .isEqualTo("100");
        follow(printed);
        assertNothingLost();
    }

    /** With {@code since}, the snapshot is from a time at which the cluster had a primary. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStandbyClusterGetsNoPrimary(boolean since) {
        startStandby(1);
        if (since) {
            leader().killPatroni();
            String settings = new Program(home)
                    .scriptSucceeds("get /service/shop/config --print-value-only")
                    .output()
                    .strip();
            edit("standby_cluster=null");
            save();
            run("put /service/shop/config '%s'".formatted(settings));
            leader().restart();
        } else {
            save();
            edit("maximum_lag_on_failover=1000000");
        }

        follow(restore("--yes"));

        assertThat(patroni.patronictl("list"))
                .contains("Standby Leader", "streaming")
                .doesNotContain("Maintenance mode");
        assertThat(leader().log()).doesNotContain("received promote request");
    }

    private void startStandby(int nodes) {
        PatroniCluster site = PatroniCluster.in(home.resolve("site"))
                .withNodes(1)
                .withNamespace("/site/")
                .start(access);
        started.add(site);
        site.write("create table orders (id int)");
        site.node("pg1").killPatroni();
        run("del /site/ --prefix --yes");
        patroni = PatroniCluster.in(home.resolve("patroni"))
                .withNodes(nodes)
                .withTtl(20)
                .startAsStandbyOf(site.node("pg1"), access);
        started.add(patroni);
        patroni.await("a standby leader", () -> patroni.patronictl("list").contains("Standby Leader"));
    }

    private void promote() {
        edit("standby_cluster=null");
        patroni.await("the promotion", leader()::isPrimary);
        addSlotAndRows();
    }

    private void addSlotAndRows() {
        edit("slots.cdc={type: logical, database: postgres, plugin: pgoutput}");
        patroni.await("the slot", () -> !slotPosition().isEmpty());
        position = slotPosition();
        patroni.write("insert into orders select generate_series(1, 100)");
    }

    private void assertNothingLost() {
        assertThat(List.of(leader().isPrimary(), leader().sql("select count(*) from orders"), slotPosition()))
                .as(patroni.logs())
                .isEqualTo(List.of(true, "100", position));
    }

    private void follow(String printed) {
        var steps = new PrintedPatroniSteps(patroni, printed);
        if (printed.contains("--replace")) {
            steps.correctSettings(home.resolve("copy.json"));
        }
        steps.resume();
        int before = leader().log().length();
        patroni.await(
                "three quiet cycles", () -> leader().log().substring(before).split("INFO: no action", -1).length > 3);
    }

    private String slotPosition() {
        return leader().sql("select confirmed_flush_lsn from pg_replication_slots where slot_name = 'cdc'");
    }

    private PatroniNode leader() {
        return patroni.node("pg1");
    }

    private void edit(String setting) {
        patroni.patronictl("edit-config", "--set", setting, "--force");
    }

    private void save() {
        run("snapshot save " + home.resolve("old.db"));
    }

    private String restore(String flag) {
        return run("recover restore %s lab %s".formatted(home.resolve("old.db"), flag));
    }

    private String run(String script) {
        return new Program(home).findingEtcd().scriptSucceeds(script).text();
    }
}
