package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.trace.CommandTrace;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A host over SSH, or over another {@link Transport}. It connects on first use, and again if the connection was lost before a command started. */
final class SshHost implements Host {

    private static final Duration MAX_NEARBY_TIME = Duration.ofMillis(25);

    private final AtomicLong fastestNanos = new AtomicLong(Long.MAX_VALUE);
    private final String name;
    private final String way;
    private final Connector connector;
    private @Nullable Access access;
    private @Nullable HostFacts facts;

    /** A connection, and how its commands become root. */
    record Access(Runner runner, Elevation elevation) {
        Transport connection() {
            return runner.connection();
        }
    }

    /** Opens a connection. */
    @FunctionalInterface
    interface Connector {
        Access connect() throws InterruptedException;
    }

    /** @param way how the host is reached, for the trace: {@code SSH to root@10.0.0.1} */
    SshHost(String name, String way, Connector connector) {
        this.name = name;
        this.way = way;
        this.connector = connector;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        long begun = System.nanoTime();
        CommandResult result = onConnection(open -> open.runner().run(command, open.elevation()));
        fastestNanos.accumulateAndGet(System.nanoTime() - begun, Math::min);
        return result;
    }

    @Override
    public boolean isDistant() {
        return fastestNanos.get() > MAX_NEARBY_TIME.toNanos();
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return stream(command, new ByteArrayInputStream(command.input()), output);
    }

    int stream(ShellCommand command, InputStream input, CommandOutput output) throws InterruptedException {
        return onConnection(open -> open.runner().stream(command, open.elevation(), input, output));
    }

    /** Work on a connection. */
    @FunctionalInterface
    private interface Use<T> {
        T of(Access open) throws InterruptedException;
    }

    /** Connects again if the connection turns out to be lost: after a reboot of the host, this shows only when it is used. */
    private <T> T onConnection(Use<T> use) throws InterruptedException {
        Access open = tracedAccess();
        try {
            return use.of(open);
        } catch (OperatorException e) {
            if (!(e.getCause() instanceof NotBegunException)) {
                throw e;
            }
            leave(open);
            return use.of(access());
        }
    }

    /** A host that cannot be reached is recorded too. */
    private Access tracedAccess() throws InterruptedException {
        boolean local = false;
        try {
            Access open = access();
            local = open.connection() instanceof LocalShell;
            return open;
        } finally {
            String taken = local ? "this machine" : way;
            CommandTrace.current().ifPresent(trace -> trace.host(name() + " (" + taken + ")"));
        }
    }

    private synchronized void leave(Access lost) {
        if (lost.equals(access)) {
            close();
        }
    }

    @Override
    public HostFiles files() {
        return new SshFiles(this);
    }

    @Override
    public Services services() {
        return services(_ -> new SystemdServices(this));
    }

    @Override
    public synchronized HostFacts facts() throws InterruptedException {
        if (facts == null) {
            facts = HostFacts.of(this);
        }
        return facts;
    }

    private synchronized Access access() throws InterruptedException {
        if (access != null && access.connection().alive()) {
            return access;
        }
        close();
        facts = null;
        access = connector.connect();
        return access;
    }

    synchronized void close() {
        if (access != null) {
            access.runner().close();
            access = null;
        }
    }
}
