package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/**
 * Writes a key through the first member, reads it through every member, and deletes it. If the cluster has been written to
 * before, it is only read through every member, so that a second run leaves no trace.
 */
public record WriteReadCheck(String cluster, List<Node> nodes, EtcdClientFactory clients, EtcdSettings settings)
        implements Step {

    private static final KeyRange KEYS = KeyRange.prefix(Bytes.of(ProveWrites.PREFIX));
    static final RangeRequest READ = RangeRequest.of(KEYS);
    private static final long NEVER_WRITTEN = 1;

    public WriteReadCheck {
        nodes = List.copyOf(nodes);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("write and read", cluster);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<State> states = Node.states(nodes);
        if (!states.stream().allMatch(State.RUNNING::equals)) {
            return StepState.unknownUntil(AwaitHealthy.TITLE, Node.notRunning(nodes, states));
        }
        try (EtcdClient client = clients.connect(settings)) {
            long revision = 0;
            for (Endpoint endpoint : client.endpoints()) {
                RangeResponse read = read(client, endpoint);
                if (read.count() > 0 && read.header().revision() == NEVER_WRITTEN + 1) {
                    return StepState.needed("an earlier check was interrupted");
                }
                revision = Math.max(revision, read.header().revision());
            }
            return revision > NEVER_WRITTEN
                    ? StepState.done("every member reads revision " + revision)
                    : StepState.needed("nothing has been written yet");
        }
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = clients.connect(settings)) {
            List<Keys> members = client.endpoints().stream()
                    .map(endpoint -> client.at(endpoint).keys())
                    .toList();
            client.keys().delete(new DeleteRequest(KEYS, false)); // of a check that was broken off
            ProveWrites.prove(members.getFirst(), members);
        }
    }

    private static RangeResponse read(EtcdClient client, Endpoint endpoint) {
        return client.at(endpoint).keys().range(READ);
    }
}
