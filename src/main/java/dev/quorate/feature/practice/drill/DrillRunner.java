package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.kernel.command.Invocation;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts, checks and ends drills.
 *
 * @param operations also connects to the hosts that are lost in a drill
 */
record DrillRunner(OperationRunner operations, EtcdClientFactory clients, Clock clock) {

    private static final DateTimeFormatter MARK =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    DrillRecord start(Invocation line, KnownCluster cluster, Drill drill, DrillTools tools) throws Exception {
        DrillRules.requireNamed(line, cluster, drill);
        DrillRules.requireNoDrill(cluster);
        DrillRules.requireBuilt(cluster);
        String leader = checks(cluster).requireHealthy("a drill needs a healthy cluster");
        List<String> victims = drill.victims().among(List.copyOf(cluster.members(List.of())), leader);
        var record =
                new DrillRecord(drill, mark(cluster), victims, cluster.document(), Optional.empty(), Optional.empty());
        operations.run(line, cluster, new StartDrill(cluster, record, tools));
        return record;
    }

    /** The time, or a later second if the last drill began in this one: its snapshot must not count as this drill's. */
    private String mark(KnownCluster cluster) {
        return Stream.iterate(clock.instant(), time -> time.plusSeconds(1))
                .map(MARK::format)
                .filter(mark -> !Files.exists(DrillContext.snapshot(cluster.home(), mark)))
                .findFirst()
                .orElseThrow();
    }

    /** @param cluster is read again for each attempt, because a repair may change its file */
    DrillOutcomeView check(
            Supplier<KnownCluster> cluster, PassphraseSource passphrases, Duration patience, boolean dryRun)
            throws InterruptedException {
        Instant deadline = clock.instant().plus(patience);
        DrillOutcomeView outcome = check(cluster.get(), passphrases, dryRun);
        while (!outcome.passed() && clock.instant().isBefore(deadline)) {
            Sleeper.real().sleep(CHECK_EVERY);
            outcome = check(cluster.get(), passphrases, dryRun);
        }
        return outcome;
    }

    private DrillOutcomeView check(KnownCluster cluster, PassphraseSource passphrases, boolean dryRun)
            throws InterruptedException {
        DrillRecord record = DrillRecord.require(cluster);
        if (record.disaster().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the drill " + record.drill().word() + " was not started completely",
                    "undo what was done: drill end " + cluster.spec().name());
        }
        var login = new DrillLogin(cluster.home(), cluster.pki(clock), passphrases);
        List<DrillResult> results = checks(cluster).of(record, login, !dryRun);
        if (DrillResult.allPassed(results) && !dryRun) {
            // Read again: another console may have ended the drill meanwhile.
            record = DrillRecord.require(cluster).withRepair(clock.instant());
            record.write(cluster.home());
        }
        return new DrillOutcomeView(record, results);
    }

    void end(Invocation line, KnownCluster cluster, DrillTools tools) throws Exception {
        operations.run(line, cluster, new EndDrill(cluster, DrillRecord.require(cluster), tools));
        if (!line.dryRun() && !cluster.isNew()) {
            checks(cluster).requireHealthy("the drill has ended, but a repair is not complete");
        }
    }

    private DrillChecks checks(KnownCluster cluster) {
        return new DrillChecks(clients, operations.connection(cluster), cluster);
    }
}
