package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.UUID;

/** Writes a key, reads it and deletes it again, to prove that the cluster accepts writes. */
public final class ProveWrites implements Step {

    public static final String PREFIX = "quorate/check-";

    private final RunningCluster cluster;
    private boolean done;

    public ProveWrites(RunningCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("write and read", cluster.name());
    }

    @Override
    public StepState inspect() {
        return done
                ? StepState.done("a key was written, read and deleted")
                : StepState.needed(
                        "to confirm that the cluster accepts writes",
                        List.of("write a new key " + PREFIX + "ID and delete it again"));
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            prove(client.keys(), List.of(client.keys()));
            done = true;
        }
    }

    /** Writes a key that nobody else has, reads it through each of {@code readers}, and deletes it whatever happens. */
    static void prove(Keys keys, List<Keys> readers) {
        Bytes key = Bytes.of(PREFIX + UUID.randomUUID());
        try {
            keys.put(PutRequest.of(key, key));
            RangeRequest read = RangeRequest.of(KeyRange.single(key));
            if (readers.stream().anyMatch(reader -> reader.range(read).count() != 1)) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the key %s was written, but could not be read back".formatted(key),
                        "check that all endpoints belong to one cluster: endpoint status --cluster");
            }
        } finally {
            keys.delete(new DeleteRequest(KeyRange.single(key), false));
        }
    }
}
