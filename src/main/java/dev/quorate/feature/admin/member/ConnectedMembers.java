package dev.quorate.feature.admin.member;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Sleeper;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * etcd adds or removes a member only when the others have been connected for five seconds, so it refuses a line that follows their
 * start. A refused change has no effect, and is sent again.
 *
 * @param timeout zero to send it once, as etcdctl does
 */
record ConnectedMembers(Sleeper pause, Duration timeout) {

    static final Duration LONGER_THAN_ETCD = Duration.ofSeconds(7);

    private static final Duration INTERVAL = Duration.ofMillis(500);

    <T> T change(Supplier<T> change) throws InterruptedException {
        for (Duration waited = Duration.ZERO; ; waited = waited.plus(INTERVAL)) {
            try {
                return change.get();
            } catch (OperatorException e) {
                if (e.failure().refusal() != Refusal.MEMBERS_NOT_CONNECTED || waited.compareTo(timeout) >= 0) {
                    throw e;
                }
            }
            pause.sleep(INTERVAL);
        }
    }
}
