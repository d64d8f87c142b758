package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The destination cluster. Writes that fail temporarily are repeated until they succeed. */
public final class Destination {

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);
    private static final int MAX_ATTEMPTS = 600;
    private static final List<String> PASSING =
            List.of("etcdserver: request timed out", "etcdserver: leader changed", "etcdserver: too many requests");

    private final EtcdClient client;
    private final Sleeper pause;
    private final Consumer<String> note;
    private final AtomicBoolean reached = new AtomicBoolean();
    private final AtomicBoolean troubled = new AtomicBoolean();

    Destination(EtcdClient client, Sleeper pause, Consumer<String> note) {
        this.client = client;
        this.pause = pause;
        this.note = note;
    }

    /**
     * Applies {@code operations} in one transaction, and repeats it if it fails temporarily. That is safe, because repeating
     * them does not change the result.
     *
     * @throws OperatorException if they are rejected, if the cluster was never reached, or after about five minutes of
     *     attempts
     */
    void apply(List<Operation> operations) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                client.keys().transact(new TxnRequest(List.of(), operations, List.of()));
                answered();
                return;
            } catch (OperatorException e) {
                if (!reached.get() || attempt == MAX_ATTEMPTS || !passes(e.failure())) {
                    throw e;
                }
                tell(e.failure());
                pause.sleep(BETWEEN_ATTEMPTS);
            }
        }
    }

    private void answered() {
        reached.set(true);
        if (troubled.compareAndSet(true, false)) {
            note.accept("the destination is accepting writes again");
        }
    }

    private void tell(Failure failure) {
        if (troubled.compareAndSet(false, true)) {
            note.accept("the destination is not accepting writes; retrying: " + failure.what());
        }
    }

    private static boolean passes(Failure failure) {
        return failure.exitCode() == ExitCode.BAD_CONNECTION || PASSING.stream().anyMatch(failure.what()::contains);
    }
}
