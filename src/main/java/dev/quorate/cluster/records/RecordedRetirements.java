package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.RetiredMembers;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.session.StateDirectory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The retired members of all clusters in a home: a line may reach them by {@code --endpoints}, without any context. The records are
 * read at most once a second.
 */
public final class RecordedRetirements implements RetiredMembers {
    private static final long VALID_NANOS = Duration.ofSeconds(1).toNanos();

    private final StateDirectory stateDirectory;
    private Map<String, ClusterRecord> records = Map.of();
    private long readAt = System.nanoTime() - 2 * VALID_NANOS;

    public RecordedRetirements(StateDirectory stateDirectory) {
        this.stateDirectory = stateDirectory;
    }

    @Override
    public boolean mayAnswer() {
        return !records().isEmpty();
    }

    @Override
    public Optional<Failure> refusal(Endpoint endpoint, ResponseHeader header) {
        return records().entrySet().stream()
                .filter(cluster -> cluster.getValue().retires(endpoint.authority(), header))
                .findFirst()
                .map(cluster -> new Failure(
                        "%s belongs to the old cluster, which was replaced when %s was recovered at %s"
                                .formatted(
                                        endpoint.authority(),
                                        cluster.getKey(),
                                        cluster.getValue().since()),
                        Hint.diagnose("run 'recover %s'".formatted(cluster.getKey())),
                        ExitCode.ERROR));
    }

    @Override
    public boolean wasReplaced(long before, long now) {
        return Stream.of(clusters())
                .flatMap(name -> RecordCopies.in(new ClusterDirectory(stateDirectory.cluster(name))).stream())
                .anyMatch(
                        record -> record.clusterId() == now && record.retired().contains(before));
    }

    private String[] clusters() {
        return Objects.requireNonNullElse(stateDirectory.clusters().toFile().list(), new String[0]);
    }

    private synchronized Map<String, ClusterRecord> records() {
        if (System.nanoTime() - readAt > VALID_NANOS) {
            Map<String, ClusterRecord> found = new LinkedHashMap<>();
            for (String name : clusters()) {
                RecordCopies.withLeftOut(new ClusterDirectory(stateDirectory.cluster(name)))
                        .ifPresent(record -> found.put(name, record));
            }
            records = found;
            readAt = System.nanoTime();
        }
        return records;
    }
}
