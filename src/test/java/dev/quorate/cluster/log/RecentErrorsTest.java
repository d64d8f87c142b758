package dev.quorate.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lines are shortened from those of etcd 3.4.23 and 3.5.30. */
class RecentErrorsTest {

    private static final Instant NOW = Instant.parse("2026-12-30T19:54:00Z");
    private static final String START = line("info", "Running: ", "");
    private static final String PEM = "tls: failed to find any PEM data in key input";
    private static final String PROBER = line("warn", "prober detected unhealthy status", "Forbidden");
    private static final String PUBLISH =
            line("warn", "failed to publish local member", "etcdserver: request timed out");

    @Test
    void keepsTheErrorOfAKnownMessageAfterTheUnexplainedOnes() {
        String unknown = line("error", "failed to purge file", "bad file descriptor");

        RecentErrors found = RecentErrors.ofFailing(List.of(START, PROBER, PUBLISH, PROBER, unknown), NOW);

        assertThat(texts(found.telling()))
                .containsExactly(
                        "failed to purge file: bad file descriptor", "prober detected unhealthy status: Forbidden");
        assertThat(found.errors()).hasSize(3);
    }

    @Test
    void aStartIsUnfinishedUntilTheMemberHasAnnouncedItself() {
        String ready = line("info", "ready to serve client requests", "");
        String ofEtcd34 = "2026-12-30 19:53:58.101010 E | etcdserver: publish error: etcdserver: request timed out";

        assertThat(RecentErrors.showUnfinishedStart(List.of(PUBLISH, PROBER))).isTrue();
        assertThat(RecentErrors.showUnfinishedStart(List.of(ofEtcd34))).isTrue();
        assertThat(RecentErrors.showUnfinishedStart(List.of(PUBLISH, ready, PROBER)))
                .isFalse();
        assertThat(RecentErrors.showUnfinishedStart(List.of())).isFalse();
    }

    @Test
    void whatFailsDuringACleanStopIsNoCause() {
        List<String> log = List.of(
                START,
                "failed to dial 1a on stream Message (peer 1a failed to find local node 2b)",
                "Stopping etcd.service - etcd...",
                "failed to find member 1a in cluster 3c");

        assertThat(RecentErrors.ofFailing(log, NOW).telling()).isEmpty();
    }

    @Test
    void readsTheOtherFormats() {
        List<String> log = List.of(
                "2026-12-30 19:52:52.838496 W | auth: simple token is not cryptographically signed",
                "2026-12-30 19:52:57.943010 W | rafthttp: health check for peer 74ec328b could not connect: Forbidden",
                "health check for peer 74ec328b could not connect: Bad Gateway",
                "etcd.service: Failed with result 'exit-code'.",
                "2026-12-30T20:53:00.114+0100\twarn\tetcdserver/a.go:21\tfailed to save\t{\"error\": \"bad sector\"}");

        assertThat(log.stream().map(LogLine::of).filter(line -> line.level() == LogLine.Level.ERROR))
                .extracting(LogLine::text)
                .containsExactly(
                        "rafthttp: health check for peer 74ec328b could not connect: Forbidden",
                        "health check for peer 74ec328b could not connect: Bad Gateway",
                        "failed to save: bad sector");
        assertThat(LogLine.of(log.getLast()).time()).contains(Instant.parse("2026-12-30T19:53:00.114Z"));
    }

    @Test
    void countsTheRecentExitsWithTheSameError() {
        List<String> run = List.of(
                START, line("error", "creating peer listener failed", PEM), line("fatal", "discovery failed", PEM));
        List<String> twice =
                Collections.nCopies(2, run).stream().flatMap(List::stream).toList();
        List<String> other = Stream.concat(Stream.of(START, line("fatal", "discovery failed", "x")), run.stream())
                .toList();

        assertThat(RecentErrors.ofFailing(twice, NOW)).isEqualTo(new RecentErrors(List.of(), 2));
        assertThat(RecentErrors.ofFailing(other, NOW).sameExits()).isEqualTo(1);
        assertThat(RecentErrors.ofFailing(twice, NOW.plusSeconds(3600)).sameExits())
                .isZero();
    }

    @Test
    void quotesOfAServingMemberOnlyWhatGoesOn() {
        List<String> often = Collections.nCopies(3, PROBER);
        List<String> repaired = Stream.concat(
                        often.stream(), Stream.of(line("info", "established TCP streaming connection", "")))
                .toList();

        assertThat(RecentErrors.ofServing(often, NOW).errors()).hasSize(1);
        assertThat(RecentErrors.ofServing(often, NOW.plusSeconds(300)).errors()).isEmpty();
        assertThat(RecentErrors.ofServing(repaired, NOW).errors()).isEmpty();
        assertThat(RecentErrors.ofServing(List.of(PROBER), NOW).errors()).isEmpty();
        assertThat(RecentErrors.ofServing(Collections.nCopies(3, PUBLISH), NOW).errors())
                .isEmpty();
    }

    private static List<String> texts(List<RecentErrors.Repeated> errors) {
        return errors.stream().map(each -> each.line().text()).toList();
    }

    private static String line(String level, String message, String error) {
        return "{\"level\":\"%s\",\"ts\":\"2026-12-30T19:53:09.213416Z\",\"msg\":\"%s\"%s}"
                .formatted(level, message, error.isEmpty() ? "" : ",\"error\":\"" + error + "\"");
    }

    @Test
    void whatBusyOrStartingMembersLogTellsNothing() {
        List<String> log = List.of(
                "raft2026/12/30 19:53:00 INFO: 1a [logterm: 2, index: 9, vote: 0] rejected MsgVote from 2b at term 3",
                "2026-12-30 19:53:00.1 W | etcdserver: timed out waiting for read index response",
                line("warn", "prober detected unhealthy status", "net/http: TLS handshake timeout"),
                line("warn", "rejected connection on client endpoint", "local error: tls: bad record MAC"),
                line("warn", "Failed to detect schema version", "missing term information"));

        assertThat(RecentErrors.ofFailing(log, NOW).telling()).isEmpty();
    }

    @Test
    void quotesPlainHttpFromPeersButNotFromClients() {
        String peer = """
        {"level":"warn","msg":"rejected connection on peer endpoint","error":"tls: first record does not look like a TLS handshake"}""";

        assertThat(RecentErrors.ofFailing(List.of(peer), NOW).errors()).hasSize(1);
        assertThat(RecentErrors.ofFailing(List.of(peer.replace("peer", "client")), NOW)
                        .errors())
                .isEmpty();
    }

    @Test
    void aMissingDefaultRouteIsNoError() {
        assertThat(RecentErrors.ofFailing(List.of("failed to detect default host (could not find default route)"), NOW)
                        .errors())
                .isEmpty();
    }

    @Test
    void forgetsTheErrorsOfEarlierRunsEvenIfEtcdLogsOnlyWarnings() {
        assertThat(RecentErrors.ofServing(List.of(PROBER, PROBER, PROBER), NOW).errors())
                .hasSize(1);
        assertThat(RecentErrors.ofServing(List.of(PROBER, PROBER, PROBER, "Started etcd.service."), NOW)
                        .errors())
                .isEmpty();
    }

    @Test
    void quotesRefusalsWithoutAnErrorFieldOrATimeButNoToken() {
        assertThat(texts(RecentErrors.ofServing(
                                Collections.nCopies(3, line("warn", "request cluster ID mismatch", "")), NOW)
                        .errors()))
                .containsExactly("request cluster ID mismatch");
        assertThat(texts(RecentErrors.ofServing(Collections.nCopies(3, "invalid auth token: secret.12"), NOW)
                        .errors()))
                .containsExactly("invalid auth token");
    }

    @Test
    void countsTheRecentRunsThatFailedAfterTheyHadServed() {
        String ready = line("info", "ready to serve client requests", "");
        String killed = "etcd.service: Failed with result 'oom-kill'.";
        List<String> log = List.of(START, killed, START, ready, killed, START, ready);

        assertThat(RecentErrors.ofServing(log, NOW).recurring().crashes())
                .containsExactly("systemd's result was 'oom-kill'");
        assertThat(RecentErrors.ofServing(List.of(ready, killed, "Stopped etcd.service.", ready), NOW)
                        .recurring()
                        .crashes())
                .isEmpty();
        assertThat(RecentErrors.ofServing(log, NOW.plusSeconds(3600))
                        .recurring()
                        .crashes())
                .isEmpty();
    }

    @Test
    void quotesTheRunThatGoesOnRatherThanTheOneThatWasKilled() {
        String lookup = line("warn", "cannot probe", "dial tcp: lookup etcd1: connection refused");
        List<String> log = List.of(START, PROBER, "etcd.service: Failed with result 'timeout'.", START, lookup);

        assertThat(texts(RecentErrors.ofFailing(log, NOW).telling()))
                .containsExactly(LogLine.of(lookup).text());
    }

    @Test
    void crashesOnADiskThatWasFullDoNotPredictAnother() {
        assertThat(new RecurringFaults(Collections.nCopies(5, "write db: no space left on device"), List.of())
                        .keepsCrashing())
                .isFalse();
    }

    @Test
    void aKnownCauseIsQuotedEvenIfItMentionsALostConnection() {
        String line = "rejected connection from a (a does not match any of DNSNames (lookup: connection refused))";
        assertThat(RecentErrors.ofServing(List.of(line, line, line), Instant.EPOCH)
                        .errors())
                .hasSize(1);
    }

    @Test
    void aStartByAPersonEndsTheErrorsOfAKilledRun() {
        List<String> log = new ArrayList<>(List.of(
                "Starting etcd", "cannot do that", "etcd.service: Failed with result 'signal'.", "Starting etcd"));
        assertThat(RecentErrors.ofFailing(log, Instant.EPOCH).errors()).isEmpty();
        log.add(3, "etcd.service: Scheduled restart job");
        assertThat(RecentErrors.ofFailing(log, Instant.EPOCH).errors()).hasSize(1);
    }

    @Test
    void namesTheClientThatIsRejected() {
        assertThat(LogLine.of("{\"msg\":\"rejected connection on client endpoint\",\"remote-addr\":\"10.0.0.7:4711\"}")
                        .text())
                .isEqualTo("rejected connection from 10.0.0.7 on client endpoint");
    }

    @Test
    void aStreamThatIsOpenedAgainAndAgainShowsAnUnstableLink() {
        for (String line : List.of(
                "established a TCP streaming connection with peer ab12 (stream Message writer)",
                "{\"msg\":\"established TCP streaming connection with remote peer\",\"stream-reader-type\":\"stream Message\",\"local-member-id\":\"1\",\"remote-peer-id\":\"ab12\"}")) {
            assertThat(RecurringFaults.in(Collections.nCopies(4, line)).keepsLosing("ab12"))
                    .isTrue();
            assertThat(RecurringFaults.in(Collections.nCopies(3, line)).returned())
                    .isEmpty();
        }
    }

    /** etcd opens a stream several times while members start together. */
    @Test
    void streamsThatAreOpenedAtOneMomentCountOnce() {
        String line =
                "{\"level\":\"info\",\"ts\":\"2027-01-08T14:54:%sZ\",\"msg\":\"established TCP streaming connection with remote peer\",\"stream-writer-type\":\"stream Message\",\"remote-peer-id\":\"ab12\"}";
        List<String> burst = List.of("34.955", "34.963", "34.964", "35.001", "35.019");
        List<String> spread = List.of("10.955", "20.963", "30.964", "40.001");

        assertThat(RecurringFaults.in(burst.stream().map(line::formatted).toList())
                        .returned())
                .isEmpty();
        assertThat(RecurringFaults.in(spread.stream().map(line::formatted).toList())
                        .keepsLosing("ab12"))
                .isTrue();
    }
}
