package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.KeyChangeVisitor;
import dev.quorate.format.store.StoredChange;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredKey;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.format.store.StoredRevisions;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ApplicationFinder;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.model.application.PatroniSystemId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects {@link ApplicationData} in one walk of a database, without keeping the names of all keys. */
final class ApplicationKeys extends KeyChangeVisitor {

    /** A key is given to the finder only after so many others, so that it does not count if it is deleted meanwhile. */
    private static final int MAX_PENDING = 100_000;

    private final BoltDatabase database;
    private final ApplicationFinder finder = new ApplicationFinder();
    private final KubernetesKeys kubernetes = new KubernetesKeys();
    private final SequencedSet<String> pending = new LinkedHashSet<>();

    /** The keys whose values may be needed. */
    private final Map<Bytes, Kept> kept = new HashMap<>();

    private record Kept(StoredKey key, long lease) {}

    private ApplicationKeys(BoltDatabase database) {
        this.database = database;
    }

    static ApplicationData read(BoltDatabase database) throws IOException, DamagedException {
        var keys = new ApplicationKeys(database);
        var cluster = new StoredClusterReader();
        var revisions = new StoredRevisions();
        database.walk(BoltDatabase.Visitor.all(keys, cluster, revisions));
        keys.pending.forEach(keys.finder::add);
        List<PatroniScope> patroni = keys.patroni();
        List<Application> applications = Stream.concat(
                        patroni.stream().map(_ -> Application.PATRONI),
                        keys.finder.found().stream().map(FoundApplication::application))
                .distinct()
                .toList();
        return new ApplicationData(
                new ApplicationData.Found(applications, patroni, keys.kubernetes),
                keys.leased(),
                cluster.cluster(),
                revisions.current());
    }

    /** Those of {@code names} that {@code database} has, if they have a lease or belong to Patroni. */
    static List<KeyValue> find(BoltDatabase database, List<Bytes> names) throws IOException, DamagedException {
        var keys = new ApplicationKeys(database);
        database.walk(keys);
        return keys.values(names);
    }

    @Override
    protected void change(Slice key, Slice value) throws DamagedException {
        StoredChange change = StoredChange.of(key, value);
        Bytes name = StoredMessage.bytes(change.key());
        String word = name.word();
        kept.remove(name);
        if (change.deletion()) {
            kubernetes.delete(word);
            pending.remove(word);
            return;
        }
        kubernetes.put(word, change.value());
        if ((change.lease() != 0 && !KubernetesKeys.onlyExpires(word, change.value())) || PatroniScope.mayNeed(word)) {
            kept.put(name, new Kept(new StoredKey(name, database.position(value), value.length()), change.lease()));
        }
        if (pending.add(word) && pending.size() > MAX_PENDING) {
            finder.add(pending.removeFirst());
        }
    }

    /** A cluster whose key {@code initialize} was deleted still counts if it has a leader and the settings of Patroni. */
    private List<PatroniScope> patroni() throws IOException, DamagedException {
        List<PatroniScope> scopes = scopes(finder.found());
        for (PatroniScope scope : scopes(finder.undecided())) {
            if (scope.hasUsualSettings() && kept.containsKey(Bytes.of(scope.prefix() + PatroniScope.LEADER))) {
                scopes.add(scope);
            }
        }
        scopes.sort(Comparator.comparing(PatroniScope::prefix));
        return scopes;
    }

    private List<PatroniScope> scopes(List<FoundApplication> candidates) throws IOException, DamagedException {
        String directory = Application.PATRONI.keys().sessions();
        Map<String, List<Bytes>> nodes = kept.keySet().stream()
                .filter(key -> key.word().contains(directory))
                .sorted()
                .collect(Collectors.groupingBy(
                        key -> key.word().substring(0, key.word().lastIndexOf(directory))));
        List<PatroniScope> scopes = new ArrayList<>();
        for (FoundApplication each : candidates) {
            if (each.application() == Application.PATRONI) {
                String prefix = each.prefix();
                scopes.add(new PatroniScope(
                        prefix,
                        value(Bytes.of(prefix + PatroniScope.CONFIG)),
                        value(Bytes.of(prefix + PatroniScope.FAILOVER)),
                        value(Bytes.of(prefix + PatroniScope.LEADER)),
                        value(Bytes.of(prefix + PatroniSystemId.KEY)),
                        values(nodes.getOrDefault(prefix, List.of()))));
            }
        }
        return scopes;
    }

    private LeasedKeys leased() throws IOException, DamagedException {
        List<Bytes> locks = new ArrayList<>();
        List<Bytes> others = new ArrayList<>();
        kept.forEach((name, key) -> {
            if (key.lease() != 0) {
                (LeasedKeys.isLock(name, key.lease()) ? locks : others).add(name);
            }
        });
        List<Bytes> sample = Stream.concat(
                        locks.stream().sorted(), others.stream().sorted())
                .limit(LeasedKeys.MAX_SAMPLE)
                .toList();
        return new LeasedKeys(values(sample), locks.size() + others.size());
    }

    private List<KeyValue> values(List<Bytes> names) throws IOException, DamagedException {
        List<KeyValue> values = new ArrayList<>();
        for (Bytes name : names) {
            value(name).ifPresent(values::add);
        }
        return values;
    }

    private Optional<KeyValue> value(Bytes name) throws IOException, DamagedException {
        Kept found = kept.get(name);
        return found == null
                ? Optional.empty()
                : Optional.of(new StoredKeys(database, KeyRange.all()).read(found.key()));
    }
}
