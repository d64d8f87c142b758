package dev.quorate.session;

import dev.quorate.base.environment.UserHome;
import java.nio.file.Path;
import java.util.Map;

/** The directory in which the console keeps its files: {@code $QUORATE_HOME}, else {@code ~/.quorate}. */
public record StateDirectory(Path directory) {

    public static StateDirectory of(Map<String, String> environment) {
        String chosen = environment.get("QUORATE_HOME");
        if (chosen != null && !chosen.isEmpty()) {
            return new StateDirectory(Path.of(chosen).toAbsolutePath());
        }
        return new StateDirectory(UserHome.of(environment).resolve(".quorate"));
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

    /** The operator's commands that run when the prompt opens. */
    public Path startupFile() {
        return directory.resolve("startup.quorate");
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
