package dev.quorate.feature.observe.top;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The jobs of this console, and the plan that another console on this machine runs on the cluster. */
record RunningWork(Supplier<List<String>> jobs, StateDirectory stateDirectory) {

    /** One line for each. */
    List<String> lines(ClusterReading reading) {
        Path directory = reading.name()
                .map(stateDirectory::cluster)
                .orElseGet(() -> stateDirectory.seen(reading.state().clusterId()));
        return Stream.concat(
                        ClusterLock.otherHolder(new ClusterDirectory(directory)).map(plan -> "plan: " + plan).stream(),
                        jobs.get().stream().map(job -> "job " + job))
                .toList();
    }
}
