package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.QueuedRead;
import dev.quorate.adapter.remote.ReadMemory;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.Survey;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.trace.CommandTrace;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/** A host over SSH, or over another {@link Transport}. It connects on first use, and again if the connection was lost before a command started. */
final class SshHost implements Host {

    private static final Duration SURVEY_TIME = Duration.ofSeconds(10);

    private final String name;
    private final String way;
    private final HostAccess access;
    private final Pending.Work<HostAccess.Open> connector;
    private final boolean remembers;

    /**
     * @param way how the host is reached, for the trace: {@code SSH to root@10.0.0.1}
     * @param remembers false for a host that Quorate also changes in other ways than by its commands, such as a pod
     */
    SshHost(String name, String way, HostAccess access, Pending.Work<HostAccess.Open> connector, boolean remembers) {
        this.name = name;
        this.way = way;
        this.access = access;
        this.connector = connector;
        this.remembers = remembers;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        var source = new Commands(tracedAccess());
        CommandResult found = remembers ? access.memory().run(command, source) : source.run(command);
        return new CommandResult(name, command, found.status(), found.output(), found.errors());
    }

    private final class Commands implements ReadMemory.Source {

        private final HostAccess.Open connection;

        Commands(HostAccess.Open connection) {
            this.connection = connection;
        }

        @Override
        public CommandResult run(ShellCommand command) throws InterruptedException {
            return onConnection(open -> open.runner().named(name).run(command, open.elevation()));
        }

        @Override
        public void send(List<QueuedRead> reads) {
            connection.reads().add(reads, connection.runner().named(name), connection.elevation());
        }
    }

    @Override
    public <T> T once(Object key, Pending.Work<T> query) throws InterruptedException {
        if (!remembers) {
            return query.run();
        }
        tracedAccess(); // the query would wait for a silent host again
        return access.memory().once(key, query);
    }

    @Override
    public void survey(List<Pending.Work<?>> queries) throws InterruptedException {
        if (remembers
                && isDistant()
                && ReadScope.current().filter(ReadScope::remembers).isPresent()) {
            tracedAccess(); // a refused login must not be repeated for each query
            Survey.within(SURVEY_TIME, queries);
        }
    }

    @Override
    public boolean isDistant() {
        return access.isDistant();
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return stream(command, new ByteArrayInputStream(command.input()), output);
    }

    int stream(ShellCommand command, InputStream input, CommandOutput output) throws InterruptedException {
        return access.memory()
                .during(
                        command,
                        () -> onConnection(
                                open -> open.runner().named(name).stream(command, open.elevation(), input, output)));
    }

    /** Connects again if the connection turns out to be lost: after a reboot of the host, this shows only when it is used. */
    private <T> T onConnection(ParallelWork.Work<HostAccess.Open, T> use) throws InterruptedException {
        HostAccess.Open open = tracedAccess();
        try {
            return use.on(open);
        } catch (OperatorException e) {
            if (!(e.getCause() instanceof NotBegunException)) {
                throw e;
            }
            open.runner().close();
            return use.on(access.open(connector));
        }
    }

    /** A host that cannot be reached is recorded too. */
    private HostAccess.Open tracedAccess() throws InterruptedException {
        boolean local = false;
        try {
            HostAccess.Open open = access.open(connector);
            local = open.runner().connection() instanceof LocalShell;
            return open;
        } finally {
            String taken = local ? "this machine" : way;
            CommandTrace.current().ifPresent(trace -> trace.host(name() + " (" + taken + ")"));
        }
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public HostFiles files() {
        return new SshFiles(this);
    }

    @Override
    public String changeFiles(List<FileChange> changes) throws InterruptedException {
        return new SshFiles(this).change(changes);
    }

    @Override
    public Services services() {
        return services(_ -> new SystemdServices(this));
    }

    @Override
    public HostFacts facts() throws InterruptedException {
        return HostFacts.of(this);
    }

    void close() {
        access.close();
    }
}
