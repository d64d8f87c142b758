package dev.quorate.console.recording;

import dev.quorate.adapter.etcd.Member;
import java.util.List;
import java.util.Optional;

/** A cluster with fixed members, whose revision is not known. */
public record FakeValues(List<Member> members) implements ClusterValues {

    @Override
    public Optional<Long> clusterId() {
        return Optional.of(0xc1dL);
    }

    @Override
    public Optional<Long> revision() {
        return Optional.empty();
    }
}
