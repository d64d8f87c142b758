package dev.quorate.adapter.etcd.grpc;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets an event loop pause after it has read, so that the events of a watch gather in the socket. Waking up for each event costs
 * more than handling it. Any other use of the loop ends the pause, and there is none for a while after that.
 */
final class GatheringReads {

    private static final long PAUSE_NANOS = Duration.ofMillis(25).toNanos();

    private final AtomicInteger watches = new AtomicInteger();

    /** The loop pauses until {@link #end} has been called as often. */
    void begin() {
        watches.incrementAndGet();
    }

    void end() {
        watches.decrementAndGet();
    }

    IoHandlerFactory around(IoHandlerFactory factory) {
        return executor -> new Handler(factory.newHandler(executor));
    }

    private final class Handler implements IoHandler {
        private final IoHandler wrapped;
        private volatile @Nullable Thread loop;
        private volatile long woken = System.nanoTime();
        private boolean hasRead;

        Handler(IoHandler wrapped) {
            this.wrapped = wrapped;
        }

        @Override
        public int run(IoHandlerContext context) {
            loop = Thread.currentThread();
            if (hasRead && watches.get() > 0 && context.canBlock() && System.nanoTime() - woken > PAUSE_NANOS) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            int handled = wrapped.run(context);
            hasRead = handled > 0;
            return handled;
        }

        @Override
        public void wakeup() {
            if (watches.get() > 0 && !Thread.currentThread().equals(loop)) {
                woken = System.nanoTime();
                LockSupport.unpark(loop);
            }
            wrapped.wakeup();
        }

        @Override
        public void initialize() {
            wrapped.initialize();
        }

        @Override
        public IoRegistration register(IoHandle handle) throws Exception {
            return wrapped.register(handle);
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return wrapped.isCompatible(type);
        }

        @Override
        public void prepareToDestroy() {
            wrapped.prepareToDestroy();
        }

        @Override
        public void destroy() {
            wrapped.destroy();
        }
    }
}
