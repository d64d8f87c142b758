package dev.quorate.adapter.remote;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.Survey;
import dev.quorate.base.time.Sleeper;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** A machine to inspect and change. All calls block, have a time limit and end when interrupted. */
public interface Host {

    /** The operator's name for it. */
    String name();

    /**
     * Runs a command and waits until it ends, whatever its exit status.
     *
     * @throws dev.quorate.base.failure.OperatorException if it cannot be run at all or does not end in time
     */
    CommandResult run(ShellCommand command) throws InterruptedException;

    /** The standard output of a command that must succeed: see {@link CommandResult#orThrow}. */
    default String output(ShellCommand command) throws InterruptedException {
        return run(command).orThrow().text();
    }

    /**
     * Runs a command and passes on its output as it arrives. An interruption ends the command; over SSH, it ends the whole
     * process group.
     *
     * @return its exit status
     * @throws dev.quorate.base.failure.OperatorException if it cannot be run at all or does not end in time
     */
    int stream(ShellCommand command, CommandOutput output) throws InterruptedException;

    /**
     * The directory that the host's paths start with: {@code /}, except for a host that is only a directory of this machine.
     * Code that chooses paths on a host must put them below this directory.
     */
    default Path root() {
        return Path.of("/");
    }

    /** Whether the commands so far have taken longer than they would within one data center. */
    default boolean isDistant() {
        return false;
    }

    /** A query that begins now if the host is distant, so that it shares its round trips with the caller's next ones. */
    default <T> Pending<T> ask(Pending.Work<T> query) {
        return Pending.of(isDistant(), query);
    }

    /**
     * The result of a query of several reads, which is remembered as one: see {@link ReadMemory}. Those reads go to the host in their
     * order, so that they fit each other.
     */
    default <T> T once(Object key, Pending.Work<T> query) throws InterruptedException {
        return query.run();
    }

    /**
     * Makes a {@link Survey} if the host is distant and its reads are remembered.
     *
     * @throws dev.quorate.base.failure.OperatorException only if the login fails
     */
    default void survey(List<Pending.Work<?>> queries) throws InterruptedException {}

    /** A {@link #survey(List)} with one query for each of {@code items}. */
    default <T> void survey(Collection<T> items, ParallelWork.Work<T, ?> query) throws InterruptedException {
        if (items.size() > 1) {
            survey(items.stream()
                    .<Pending.Work<?>>map(item -> () -> query.on(item))
                    .toList());
        }
    }

    /** This host for a diagnosis or a dry run, which may refuse a look that could do harm. */
    default Host forInspection() {
        return this;
    }

    /** This host for the plan of a change that is not confirmed yet. It shows all that the change will see, and creates nothing that lasts. */
    default Host beforeChange() {
        return this;
    }

    /** Where this host has {@code directory}, which is one of those that its runtime provides. */
    default Path locate(Path directory) {
        return directory;
    }

    /** Whether its files are read through a connection, so that it pays to keep what was read. */
    default boolean isRemote() {
        return false;
    }

    HostFiles files();

    /** Makes the changes in order; the first failure ends it. One command over SSH. Returns what the last has printed. */
    default String changeFiles(List<FileChange> changes) throws InterruptedException {
        String output = "";
        for (FileChange change : changes) {
            output = change.makeOn(this);
        }
        return output;
    }

    /** The services that the host's own manager runs: systemd, or the supervisor of this machine. */
    Services services();

    /** The services of another manager, which {@code manager} controls by commands on the host. */
    default Services services(Function<Host, Services> manager) {
        return new InspectedServices(manager.apply(this), Sleeper.real());
    }

    HostFacts facts() throws InterruptedException;
}
