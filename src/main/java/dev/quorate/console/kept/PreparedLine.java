package dev.quorate.console.kept;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.console.line.ParsedLine;
import dev.quorate.console.run.Descriptors;
import dev.quorate.session.Session;
import java.util.Optional;

/** A line with a program of its own that is ready to run it. Nothing has been read, written or sent yet. */
public interface PreparedLine extends AutoCloseable {

    /** Prepares lines. */
    @FunctionalInterface
    interface Factory {
        PreparedLine prepare(Caller caller, Descriptors files, EtcdClientFactory clients);
    }

    /** Empty if the words are not a valid command. */
    Optional<ParsedLine> line();

    /** The session with the settings of {@code line}. */
    Session session(ParsedLine line);

    /** Runs the line as a new process would, and returns its exit status. */
    int run();

    @Override
    void close();
}
