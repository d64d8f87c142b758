package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** {@code snapshot follow} on a thread of the test. */
final class RunningBackupAgent implements AutoCloseable {

    private final SnapshotStorage destination;
    private final StateDirectory stateDirectory;

    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final Program.Running agent;

    /** Returns when the backup agent has begun a change file. */
    RunningBackupAgent(Path home, SnapshotStorage destination, List<String> flags) {
        this.destination = destination;
        this.stateDirectory = new StateDirectory(home);
        List<String> line = new ArrayList<>(List.of("snapshot", "follow", destination.location("")));
        line.addAll(flags);
        Instant start = Instant.now();
        agent = program(home).noting(notes).start(line.toArray(String[]::new));
        await("the first write", end -> end.position().complete().isAfter(start));
    }

    /** It waits for a busy member longer than usual. */
    static Program program(Path home) {
        return new Program(home).withTimeouts("20s", "20s");
    }

    BackupDestination open() throws InterruptedException {
        return new BackupDestination(destination, stateDirectory);
    }

    void awaitRevision(long revision) {
        await("revision " + revision, end -> end.position().revision() == revision);
    }

    void awaitNote(String text) {
        agent.await("a note").untilAsserted(() -> assertThat(notes).anyMatch(note -> note.contains(text)));
    }

    void await(String what, Predicate<SeriesEnd> condition) {
        agent.await(what)
                .pollInterval(Duration.ofMillis(destination instanceof LocalStorage ? 50 : 1000))
                .ignoreException(OperatorException.class)
                .until(() -> {
                    try (BackupDestination opened = open()) {
                        return opened.end().filter(condition).isPresent();
                    }
                });
    }

    /** Presses Ctrl-C, and waits for the end. */
    Program.Result interrupt() {
        close();
        return agent.task().resultNow();
    }

    /** Presses Ctrl-C, and returns its messages. */
    String stop() {
        Program.Result result = interrupt();
        assertThat(result.status()).as("%s", result).isZero();
        return result.errorText();
    }

    @Override
    public void close() {
        if (!agent.done()) {
            agent.interrupt();
        }
        Waits.await("the end of the follower").until(agent::done);
    }
}
