package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.Connections;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.V2Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Saves snapshots. If there are several endpoints, the best member is used, and the next one if its connection fails. There
 * is no time limit, unless the command line itself has {@code --command-timeout}.
 *
 * @param reconnect waits for a connection that was lost during a download; empty if the caller has its own retries
 */
public record SnapshotSaver(
        Sessions sessions, Connections connections, StateDirectory stateDirectory, Optional<Sleeper> reconnect) {

    /** A connection that never lasts for a whole snapshot must not keep the command running. */
    private static final int MAX_WAITS = 5;

    private static final String TAKES_LONGER = "omit --command-timeout, because a snapshot can take a long time";

    /**
     * Saves a snapshot to {@code file}. An existing file is touched only if everything succeeds; see {@link SnapshotReplacement}.
     *
     * @param note receives messages about the member that is used, and about the download
     * @param problems receives messages about members that are skipped, and about what the snapshot lacks
     */
    Saved save(Path file, Consumer<String> note, Consumer<String> problems) throws InterruptedException {
        EtcdClient client = connections.client();
        Saved saved = save(client, file, note, problems);
        V2Keys.warning(client, saved.endpoint()).ifPresent(warning -> problems.accept("warning: " + warning));
        return saved;
    }

    /** Like {@link #save(Path, Consumer, Consumer)}, for the cluster that {@code client} is connected to. */
    Saved save(EtcdClient client, Path file, Consumer<String> note, Consumer<String> problems)
            throws InterruptedException {
        try (PartFile part = PartFile.beside(file)) {
            Taken taken = download(client, part, note, problems);
            long size = part.size();
            return new Saved(
                    taken.endpoint(),
                    size,
                    part.finish(new SnapshotReplacement(stateDirectory), problems),
                    taken.storageVersion());
        }
    }

    /** @param storageVersion see {@link Saved} */
    private record Taken(Endpoint endpoint, String storageVersion) {}

    private Taken download(EtcdClient client, PartFile part, Consumer<String> note, Consumer<String> problems)
            throws InterruptedException {
        SequencedMap<Endpoint, Optional<String>> sources = new LinkedHashMap<>();
        if (client.endpoints().size() == 1) {
            sources.put(client.endpoints().getFirst(), Optional.empty());
        } else {
            new SnapshotSources(client, timeouts())
                    .answering(problems)
                    .forEach(source -> sources.put(source.endpoint(), Optional.of(source.described())));
        }
        var attempts = new Attempts(client, part, note, problems);
        if (reconnect.isEmpty()) {
            attempts.tryEach(sources);
        } else {
            attempts.tryUntilBack(sources, reconnect.get());
        }
        return attempts.taken.orElseThrow();
    }

    /** etcd cannot continue a snapshot, so each attempt begins with an empty file. */
    private final class Attempts {

        private final EtcdClient client;
        private final PartFile part;
        private final Consumer<String> note;
        private final Consumer<String> problems;
        private Optional<Taken> taken = Optional.empty();

        /** How many downloads broke off after they had begun. */
        private int broken;

        /** Whether all members have failed, and none has sent data since. */
        private boolean waiting;

        Attempts(EtcdClient client, PartFile part, Consumer<String> note, Consumer<String> problems) {
            this.client = client;
            this.part = part;
            this.note = note;
            this.problems = problems;
        }

        void tryUntilBack(SequencedMap<Endpoint, Optional<String>> sources, Sleeper sleeper)
                throws InterruptedException {
            long start = sleeper.nanoTime();
            try {
                new TransferRetry(sleeper).run(() -> tryEach(sources), () -> Math.min(broken, MAX_WAITS), failure -> {
                    boolean inTime = limit().map(limit -> sleeper.nanoTime() - start < limit.toNanos())
                            .orElse(true);
                    return inTime && waitsAfter(failure);
                });
            } catch (IOException e) {
                throw SnapshotFaults.unwritable(part.path(), e);
            }
        }

        private boolean waitsAfter(OperatorException failure) {
            boolean waits = broken > 0 && isBroken(failure);
            if (waits && !waiting) {
                problems.accept(
                        "the connection was lost; waiting up to a minute, and then starting the download again");
                waiting = true;
            }
            return waits;
        }

        /** @param sources with their descriptions, the best first */
        void tryEach(SequencedMap<Endpoint, Optional<String>> sources) throws InterruptedException {
            for (Endpoint endpoint : sources.keySet()) {
                if (!waiting) {
                    sources.get(endpoint).ifPresent(source -> note.accept("saving a snapshot from " + source));
                }
                try {
                    taken = Optional.of(download(client, endpoint, part, note));
                    return;
                } catch (OperatorException e) {
                    if (part.size() > 0) {
                        broken++;
                        waiting = false;
                        part.clear();
                    }
                    if (!isBroken(e) || endpoint.equals(sources.lastEntry().getKey())) {
                        throw e;
                    }
                    if (!waiting) {
                        problems.accept(endpoint + " failed: " + e.failure().what());
                    }
                }
            }
        }

        private static boolean isBroken(OperatorException e) {
            return e.failure().exitCode() == ExitCode.BAD_CONNECTION;
        }
    }

    private Taken download(EtcdClient client, Endpoint endpoint, PartFile part, Consumer<String> note)
            throws InterruptedException {
        Optional<Duration> limit = limit();
        if (limit.isEmpty()) {
            return stream(client, endpoint, part, note);
        }
        Reply<Taken> reply = EndpointQuery.ask(List.of(endpoint), limit.get(), one -> stream(client, one, part, note))
                .getFirst();
        reply.failure().ifPresent(failure -> {
            throw new OperatorException(failure.hint() == null ? failure.withHint(TAKES_LONGER) : failure);
        });
        return reply.value().orElseThrow();
    }

    private static Taken stream(EtcdClient client, Endpoint endpoint, PartFile part, Consumer<String> note) {
        try {
            return new Taken(
                    endpoint,
                    client.maintenance().snapshot(endpoint, new DownloadProgress(part, note, System::nanoTime)));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(part.path(), e);
        }
    }

    private Optional<Duration> limit() {
        return sessions.current()
                .layers()
                .line()
                .find(SettingName.COMMAND_TIMEOUT)
                .map(word -> timeouts().command());
    }

    private Timeouts timeouts() {
        return sessions.current().etcd().timeouts();
    }
}
