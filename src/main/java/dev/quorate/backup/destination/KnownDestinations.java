package dev.quorate.backup.destination;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.LockFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.session.Session;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The destinations of the continuous backups of one cluster that this machine knows of, one on each line of a file. */
public record KnownDestinations(JournalFile file) {

    public static KnownDestinations of(ClusterDirectory cluster) {
        return new KnownDestinations(cluster.state(StateFile.BACKUPS));
    }

    public static KnownDestinations of(StateDirectory stateDirectory, String cluster) {
        return of(new ClusterDirectory(stateDirectory.cluster(cluster)));
    }

    /** Without a context, the cluster is known by its first endpoint. */
    public static KnownDestinations of(StateDirectory stateDirectory, Session session) {
        return session.cluster()
                .map(name -> of(stateDirectory, name))
                .orElseGet(() -> new KnownDestinations(new JournalFile(
                        StateFile.BACKUPS,
                        stateDirectory
                                .directory()
                                .resolve("backups")
                                .resolve(URLEncoder.encode(session.shownName(), StandardCharsets.UTF_8)))));
    }

    /** As an operator types them, the last one added first. */
    public List<String> all() {
        return file.lines();
    }

    public void add(String destination) {
        change(known -> Stream.concat(Stream.of(destination), known.stream()).distinct());
    }

    public void remove(Predicate<String> destination) {
        change(known -> known.stream().filter(destination.negate()));
    }

    private void change(Function<List<String>, Stream<String>> change) {
        try (LockFile _ = LockFile.take(Path.of(file + ".lock"))) {
            file.write(
                    change.apply(all()).map(destination -> destination + "\n").collect(Collectors.joining()));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
