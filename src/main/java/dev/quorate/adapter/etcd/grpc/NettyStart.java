package dev.quorate.adapter.etcd.grpc;

import dev.quorate.base.concurrent.Daemons;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Initializes netty and BoringSSL, which takes a fifth of a one-line command, while the line is still being read. */
final class NettyStart {

    /**
     * gRPC logs every failed connection to the console, and netty each one that was being made when the client was
     * closed, both with a stack trace. The field keeps the loggers from being garbage-collected, which would reset
     * their level.
     */
    private static final class Loud {
        static final List<Logger> LOGGERS = List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

        static {
            LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
            InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        }
    }

    private NettyStart() {}

    /** For a program that runs one line. It does without gRPC's own pool of buffers, which begins at 4 MB. */
    static void begin() {
        System.setProperty("io.grpc.netty.useCustomAllocator", "false");
        Daemons.start("load netty", NettyStart::load);
    }

    /** Must be called before netty is used: two threads that initialize its classes at once could wait for each other forever. */
    static synchronized void await() {
        var _ = Loud.LOGGERS;
    }

    private static synchronized void load() {
        await();
        var _ = ByteBufAllocator.DEFAULT;
        var _ = OpenSsl.isAvailable();
    }
}
