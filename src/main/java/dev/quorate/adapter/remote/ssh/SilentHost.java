package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.reading.ReadScope;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Lets a command wait only once for a host that does not respond. Later logins fail at once, while the host is tried in the background. */
final class SilentHost {

    private final AtomicReference<@Nullable Silence> silence = new AtomicReference<>();
    private final AtomicBoolean probing = new AtomicBoolean();

    /** @param tried when the attempt began, by {@link ReadScope#now} */
    private record Silence(long tried, OperatorException failure) {}

    /** @param probe contacts the host without a question to the operator */
    <T> T connect(ReadScope scope, Pending.Work<T> login, Pending.Work<?> probe) throws InterruptedException {
        Silence known = silence.get();
        if (known == null || !scope.acceptsSilence(known.tried())) {
            return attempt(login);
        }
        if (probing.compareAndSet(false, true)) {
            Daemons.start("ssh probe", () -> probe(probe));
        }
        throw new OperatorException(
                known.failure().failure(),
                Objects.requireNonNull(known.failure().getCause()));
    }

    private void probe(Pending.Work<?> probe) {
        try {
            attempt(probe);
        } catch (OperatorException | InterruptedException e) {
            Tolerated.failure("reach a host again", e);
        } finally {
            probing.set(false);
        }
    }

    private <T> T attempt(Pending.Work<T> contact) throws InterruptedException {
        long tried = ReadScope.now();
        try {
            T result = contact.run();
            silence.set(null);
            return result;
        } catch (OperatorException e) {
            Silence found = ConnectFailure.isSilence(e) ? new Silence(tried, e) : null;
            silence.updateAndGet(known -> known != null && known.tried() > tried ? known : found);
            throw e;
        }
    }
}
