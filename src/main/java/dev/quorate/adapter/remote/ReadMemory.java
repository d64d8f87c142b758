package dev.quorate.adapter.remote;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.reading.ReadScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Owns what a command has read from one host. A result is used again until the host is changed, or the {@link ReadScope} no longer
 * accepts it. Failures, private keys and commands with an input, which may be a secret, are not kept.
 */
public final class ReadMemory {

    private static final int MAX_BYTES = 1 << 20;

    /** From here on, an exit status means that a signal has ended the command. */
    private static final int KILLED = 128;

    private static final Pattern PRIVATE_KEY = Pattern.compile("-----END [A-Z0-9 ]*PRIVATE KEY");

    private long changed;
    private int changes;

    /** The way to the host. */
    public interface Source {

        CommandResult run(ShellCommand command) throws InterruptedException;

        /** Sends reads in one request. Does not wait, and ends each of them sooner or later. */
        void send(List<QueuedRead> reads);
    }

    private record Computed(long asked, Object value) {}

    private static final class Known {
        final Map<List<String>, QueuedRead> reads = new HashMap<>();
        final Map<Object, Set<List<String>>> topics = new HashMap<>();
        final Map<Object, Computed> computed = new ConcurrentHashMap<>();
    }

    public CommandResult run(ShellCommand command, Source source) throws InterruptedException {
        Optional<ReadScope> scope = ReadScope.current().filter(ReadScope::remembers);
        if (scope.isEmpty()
                || command.access() != ShellCommand.Access.READS
                || !command.remembered()
                || command.input().length > 0) {
            return during(command, () -> source.run(command));
        }
        List<QueuedRead> request = new ArrayList<>();
        QueuedRead read = lookUp(scope.get(), command, request);
        if (!request.isEmpty()) {
            if (command.isLong()) {
                read.make(() -> source.run(command));
            } else {
                source.send(request);
            }
        }
        Optional<CommandResult> answer = read.await();
        CommandResult result = answer.isPresent() ? answer.get() : source.run(command);
        if (!mayKeep(result)) {
            drop(scope.get(), command);
        }
        return result;
    }

    /** @param request receives what must be sent: nothing, or {@code command} and the other forgotten reads of its topics */
    private synchronized QueuedRead lookUp(ReadScope scope, ShellCommand command, List<QueuedRead> request) {
        Known known = known(scope);
        Set<List<String>> related = new LinkedHashSet<>();
        for (Object topic : scope.topics()) {
            Set<List<String>> ofTopic = known.topics.computeIfAbsent(topic, _ -> new LinkedHashSet<>());
            ofTopic.add(command.words());
            related.addAll(ofTopic);
        }
        QueuedRead earlier = known.reads.get(command.words());
        if (earlier != null && isCurrent(scope, earlier.asked()) && !earlier.hasFailed()) {
            return earlier;
        }
        scope.expected().forEach(topic -> related.addAll(known.topics.getOrDefault(topic, Set.of())));
        related.remove(command.words());
        request.add(new QueuedRead(command));
        if (!command.isLong()) {
            related.stream()
                    .flatMap(words -> Stream.ofNullable(known.reads.get(words)))
                    .filter(old -> old.wasQuick() && !isCurrent(scope, old.asked()))
                    .forEach(old -> request.add(new QueuedRead(old.command())));
        }
        request.forEach(read -> known.reads.put(read.command().words(), read));
        return request.getFirst();
    }

    private synchronized void drop(ReadScope scope, ShellCommand command) {
        known(scope).reads.remove(command.words());
    }

    private static boolean mayKeep(CommandResult result) {
        return result.status() < KILLED
                && result.output().length <= MAX_BYTES
                && !PRIVATE_KEY.matcher(result.text()).find();
    }

    /** See {@link Host#once}. */
    @SuppressWarnings("unchecked") // equal keys stand for the same query
    public <T> T once(Object key, Pending.Work<T> query) throws InterruptedException {
        Optional<ReadScope> scope = ReadScope.current();
        if (scope.isEmpty()) {
            return query.run();
        }
        Map<Object, Computed> computed = known(scope.get()).computed;
        Computed found = computed.get(key);
        if (found == null || !isCurrent(scope.get(), found.asked())) {
            try (var _ = ReadScope.unremembered()) {
                found = new Computed(ReadScope.now(), query.run());
            }
            computed.put(key, found);
        }
        return (T) found.value();
    }

    /** Runs {@code command} by {@code work}. If it is a change, nothing is used that was read before its end, even if it fails. */
    public <T> T during(ShellCommand command, Pending.Work<T> work) throws InterruptedException {
        if (command.access() == ShellCommand.Access.READS || !command.remembered()) {
            return work.run();
        }
        count(1);
        try {
            return work.run();
        } finally {
            count(-1);
        }
    }

    private synchronized void count(int more) {
        changes += more;
        forget();
    }

    public synchronized void forget() {
        changed = ReadScope.now();
    }

    private synchronized boolean isCurrent(ReadScope scope, long asked) {
        return changes == 0 && asked > changed && scope.accepts(asked);
    }

    private Known known(ReadScope scope) {
        return scope.value(this, Known.class, Known::new);
    }
}
