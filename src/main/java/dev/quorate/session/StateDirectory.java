package dev.quorate.session;

import dev.quorate.base.environment.UserHome;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The directory in which the console keeps its files: {@code $QUORATE_HOME}, else {@code ~/.quorate}. */
public record StateDirectory(Path directory) {

    /** The last format that this release reads. A release with a later one writes its number into the file {@code format}. */
    private static final int FORMAT = 9;

    public static StateDirectory of(Map<String, String> environment) {
        String chosen = environment.get("QUORATE_HOME");
        if (chosen != null && !chosen.isEmpty()) {
            return new StateDirectory(Path.of(chosen).toAbsolutePath());
        }
        return new StateDirectory(UserHome.of(environment).resolve(".quorate"));
    }

    /** @throws OperatorException if a newer release has converted the directory */
    public StateDirectory requireKnownFormat() {
        Path file = directory.resolve("format");
        try {
            if (!Files.exists(file) || Integer.parseInt(Files.readString(file).strip()) <= FORMAT) {
                return this;
            }
        } catch (IOException | NumberFormatException e) {
            throw OperatorException.of(
                    ExitCode.IO, "cannot read the number in " + file, "restore that file from a backup", e);
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                directory + " was converted by a newer release of Quorate",
                "use that release, or another state directory: QUORATE_HOME=DIRECTORY");
    }

    public Path clusters() {
        return directory.resolve("clusters");
    }

    /** The files of one cluster: {@code cluster.yaml}, {@code pki/}, {@code snapshots/}, {@code journal/}. */
    public Path cluster(String name) {
        return clusters().resolve(name);
    }

    /** What the console has recorded about a cluster, by cluster id. It needs no saved context. */
    public Path seen(long clusterId) {
        return directory.resolve("seen").resolve(Long.toHexString(clusterId));
    }

    /** Lists the members of a cluster that this machine reaches only through SSH. */
    public Path tunnels(String cluster) {
        return directory.resolve("tunnels").resolve(cluster);
    }

    /** Contains the name of the context used last. */
    public Path currentContext() {
        return directory.resolve("current");
    }

    /** Has a file for each job or long change that a console has not finished. */
    public Path running() {
        return directory.resolve("running");
    }

    public Path audit() {
        return directory.resolve("audit.jsonl");
    }

    /** Contains errors that the operator does not need to see. */
    public Path debugLog() {
        return directory.resolve("debug.log");
    }

    /** Contains what the libraries log under {@code --debug}. */
    public Path libraryLog() {
        return directory.resolve("libraries.log");
    }
}
