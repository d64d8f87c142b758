package dev.quorate.console.background;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.run.Descriptors;
import dev.quorate.session.Session;
import java.util.Optional;

/** A line with a program of its own that is ready to run it. Nothing has been read, written or sent yet. */
public interface PreparedCommand extends AutoCloseable {

    /** Prepares lines. */
    @FunctionalInterface
    interface Factory {
        PreparedCommand prepare(Caller caller, Descriptors files, EtcdClientFactory clients);
    }

    /** Empty if the words are not a valid command. */
    Optional<ParsedCommand> line();

    /** The session with the settings of {@code parsed}. */
    Session session(ParsedCommand parsed);

    /**
     * Whether {@code session} may need SSH, for which a background process has neither the operator nor the operator's agent.
     *
     * @param connected whether a direct connection to its endpoints has just worked
     */
    boolean needsTunnel(Session session, boolean connected);

    /** Runs the line as a new process would, and returns its exit status. */
    int run();

    @Override
    void close();
}
