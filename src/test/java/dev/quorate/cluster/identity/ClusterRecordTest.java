package dev.quorate.cluster.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.ResponseHeader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterRecordTest {
    private static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");
    private static final ExcludedMember SECOND =
            ExcludedMember.of("etcd2", "10.0.0.2", new Endpoint("https://10.0.0.2:2379"));
    private static final Map<String, String> FIRST_ONLY = Map.of("etcd1", "10.0.0.1");
    private static final ClusterRecord OLD = seen(0xa, Map.of(1L, "etcd1", 2L, "etcd2"), List.of());
    private static final ClusterRecord RECOVERED =
            OLD.followedBy(seen(0xb, Map.of(7L, "etcd1"), List.of(SECOND)), FIRST_ONLY);
    private static final String TEXT = """
        quorate-cluster-record 1
        cluster b
        token my+token
        since 2026-01-01T00:00:01Z
        written 2026-01-01T00:00:01Z
        revision 5
        member 7 etcd1
        retired a
        left-out etcd2 10.0.0.2 10.0.0.2:2379 a 2
        end
        """;

    @Test
    void isStoredAsDocumentedAndIgnoresLinesOfLaterReleases() {
        assertThat(RecordText.of(RECOVERED)).isEqualTo(TEXT);
        assertThat(RecordText.parse(TEXT.replace("end\n", "zone a\nend\n"))).contains(RECOVERED);
    }

    @Test
    void aDamagedOrNewerTextCountsAsMissing() {
        assertThat(Stream.of(
                        "",
                        TEXT.substring(0, 90),
                        TEXT.replace("record 1", "record 2"),
                        TEXT.replace("cluster b", "cluster"),
                        TEXT.replace("revision 5", "revision x"),
                        TEXT.replace("since 2026", "since x"),
                        TEXT.replace(" 10.0.0.2 ", " -oProxyCommand=x ")))
                .allSatisfy(text -> assertThat(RecordText.parse(text)).isEmpty());
    }

    @Test
    void aRecoveryIsNewerThanWhatItReplacesWhateverTheClockSays() {
        assertThat(ClusterRecord.BY_AGE.compare(RECOVERED, OLD)).isPositive();
    }

    @Test
    void retiresTheOldClusterAtAnyEndpointAndNoOther() {
        assertThat(RECOVERED.retires("alias:2379", header(0xa, 2))).isTrue();
        assertThat(RECOVERED.retires("10.0.0.2:2379", header(0xb, 8))).isFalse();
        assertThat(RECOVERED.retires("10.0.0.2:2379", header(0xc, 2))).isFalse();
    }

    @Test
    void tellsOldMembersByTheirIdsIfTheClusterKeptItsOwn() {
        ClusterRecord inPlace = OLD.followedBy(seen(0xa, Map.of(1L, "etcd1"), List.of(SECOND)), FIRST_ONLY);

        assertThat(inPlace.retires("10.0.0.2:2379", header(0xa, 2))).isTrue();
        assertThat(inPlace.retires("10.0.0.1:2379", header(0xa, 1))).isFalse();
        assertThat(inPlace.retires("10.0.0.2:2379", header(0xa, 9))).isFalse();
    }

    @Test
    void tellsThemByTheirEndpointsIfTheOldClusterWasNeverRecorded() {
        ClusterRecord first = seen(0xb, Map.of(7L, "etcd1"), List.of(SECOND));

        assertThat(first.retires("10.0.0.2:2379", header(0xa, 2))).isTrue();
        assertThat(first.retires("10.0.0.2:2379", header(0xb, 8))).isFalse();
        assertThat(first.retires("10.0.0.9:2379", header(0xa, 2))).isFalse();
    }

    @Test
    void forgetsAHostOnlyWhenItsMemberJoinsThereAgain() {
        ClusterRecord whole = seen(0xb, Map.of(7L, "etcd1", 8L, "etcd2"), List.of());

        ClusterRecord elsewhere = RECOVERED.followedBy(whole, Map.of("etcd2", "10.0.0.9"));

        assertThat(elsewhere.leftOut()).isEqualTo(RECOVERED.leftOut());
        assertThat(elsewhere.outsiders()).isEmpty();
        assertThat(elsewhere.retires("10.0.0.2:2379", header(0xa, 2))).isTrue();
        ClusterRecord rejoined = RECOVERED.followedBy(whole, Map.of("etcd2", "10.0.0.2"));
        assertThat(rejoined.leftOut()).isEmpty();
        assertThat(rejoined.retires("10.0.0.2:2379", header(0xa, 2))).isFalse();
    }

    private static ClusterRecord seen(long id, Map<Long, String> members, List<ExcludedMember> leftOut) {
        return new ClusterRecord(id, "my token", BUILT, BUILT, 5, members, List.of(), leftOut);
    }

    private static ResponseHeader header(long cluster, long member) {
        return new ResponseHeader(cluster, member, 0, 0);
    }
}
