package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.testing.Waits;
import java.util.concurrent.Callable;

/** The client gives its diagnosis one second, and says that it got no answer if a busy machine needs longer. */
final class Diagnoses {

    private Diagnoses() {}

    /** The first failure that names a cause, right or wrong. */
    static Failure finished(Callable<Failure> attempt) {
        return Waits.await("a diagnosis that ends in time")
                .until(attempt, failure -> failure.refusal() != Refusal.UNANSWERED);
    }
}
