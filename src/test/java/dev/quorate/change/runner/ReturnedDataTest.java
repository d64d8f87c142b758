package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.UncomparedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReturnedDataTest {

    private final List<String> notes = new ArrayList<>();

    @Test
    void warnsIfTheMemberThatCameBackWasNotCompared() {
        report("etcd3", 7);

        assertThat(notes).singleElement().asString().contains("could not compare the data of etcd3 (too slow)");
    }

    @Test
    void isSilentIfOnlyAnotherMemberWasNotCompared() {
        report("etcd1", 7);

        assertThat(notes).isEmpty();
    }

    @Test
    void failsIfTheComparedMembersDiffer() {
        assertThatThrownBy(() -> report("etcd1", 8)).hasMessageContaining("their data differs");
    }

    private void report(String returned, int secondHash) {
        var hashes = new MemberHashes(
                9,
                Map.of(new Endpoint("etcd1:2379"), 7, new Endpoint("etcd2:2379"), secondHash),
                RevisionGap.NONE,
                List.of(new UncomparedMember("etcd3", UncomparedMember.Reason.TIMED_OUT, "too slow")));
        ReturnedData.of(hashes, new ClusterState(1, List.of(), Optional.empty()), Set.of(returned))
                .report(notes::add);
    }
}
