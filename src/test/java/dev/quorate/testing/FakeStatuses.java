package dev.quorate.testing;

import dev.quorate.adapter.etcd.EndpointStatus;

/** Changed copies of the statuses that a {@link FakeCluster} answers with. */
final class FakeStatuses {

    private FakeStatuses() {}

    static EndpointStatus led(EndpointStatus status, long leader) {
        return with(status, leader, status.storage());
    }

    static EndpointStatus with(EndpointStatus status, long leader, EndpointStatus.Storage storage) {
        return new EndpointStatus(
                status.header(),
                status.version(),
                status.dbSize(),
                status.dbSizeInUse(),
                leader,
                status.raftIndex(),
                status.raftTerm(),
                status.raftAppliedIndex(),
                status.learner(),
                status.errors(),
                storage);
    }
}
