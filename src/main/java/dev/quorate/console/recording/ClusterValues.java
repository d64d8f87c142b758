package dev.quorate.console.recording;

import dev.quorate.adapter.etcd.Member;
import java.util.List;
import java.util.Optional;

/** What a recording asks the cluster. A result is empty if the cluster does not answer. */
public interface ClusterValues {

    List<Member> members();

    Optional<Long> clusterId();

    /** What {@code let NAME = revision} would set now. */
    Optional<Long> revision();
}
