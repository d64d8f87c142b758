package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * What the requests of a log prove about the keys, leases, users and roles after them. The log does not mark the requests that etcd
 * refused, so one counts only if neither an alarm nor authentication can have refused it, and no later one can have undone it.
 */
public final class LoggedState {

    /** In seconds. etcd grants no longer lease. */
    public static final long MAX_TTL = 9_000_000_000L;

    private final LoggedKeys keys = new LoggedKeys();
    private final Deque<LoggedFact> facts = new ArrayDeque<>();

    /** The index of the last request that gives each user the role root. */
    private final Map<String, Long> promotions = new HashMap<>();

    private long lastAlarm;
    private long firstEnabling = Long.MAX_VALUE;
    private long lastDisabling;

    /** Takes the requests of clients in the order in which they were logged. */
    public LoggedSender add(long index, StoredMessage request) throws DamagedException {
        return add(index, LoggedRequest.ofRequest(request));
    }

    LoggedSender add(long index, LoggedRequest request) throws DamagedException {
        LoggedSender sender = request.sender(index);
        lastAlarm = request.changesAlarm() ? Math.max(lastAlarm, index) : lastAlarm;
        firstEnabling = request.enablesAuthentication() ? Math.min(firstEnabling, index) : firstEnabling;
        lastDisabling = request.disablesAuthentication() ? Math.max(lastDisabling, index) : lastDisabling;
        if (request.mayWrite()) {
            keys.add(sender, request);
        }
        request.fact(sender).ifPresent(this::add);
        return sender;
    }

    private void add(LoggedFact fact) {
        facts.addFirst(fact);
        if (facts.size() > LoggedKeys.MAX_SIZE) {
            facts.removeLast();
        }
        if (fact.topic() instanceof LoggedFact.OfGrant(String user, String role) && role.equals(StoredCluster.ROOT)) {
            promotions.merge(user, fact.sender().index(), Math::max);
        }
    }

    LoggedKeys keys() {
        return keys;
    }

    /**
     * @param cluster of a database that the log reaches
     * @param accessRevision the revision of its users and roles
     * @param applied selects the indexes of the requests that count
     * @param fromCreation whether the log begins with an empty cluster
     */
    public Proof proof(StoredCluster cluster, long accessRevision, LongPredicate applied, boolean fromCreation) {
        return new Proof(cluster, accessRevision, applied, fromCreation, AcceptedTokens.NONE);
    }

    /** The conclusions for one database. */
    public final class Proof {

        private final StoredCluster cluster;
        private final long accessRevision;
        private final LongPredicate applied;
        private final boolean fromCreation;
        private final AcceptedTokens tokens;

        private Proof(
                StoredCluster cluster,
                long accessRevision,
                LongPredicate applied,
                boolean fromCreation,
                AcceptedTokens tokens) {
            this.cluster = cluster;
            this.accessRevision = accessRevision;
            this.applied = applied;
            this.fromCreation = fromCreation;
            this.tokens = tokens;
        }

        /** While authentication is disabled, etcd accepts any token. */
        Proof with(AcceptedTokens accepted) {
            return lastDisabling > 0 ? this : new Proof(cluster, accessRevision, applied, fromCreation, accepted);
        }

        /** Whether a write of keys was applied, and cannot have been refused. etcd refuses an outdated token even from root. */
        boolean wasAccepted(LoggedSender sender) {
            return applied.test(sender.index())
                    && hadNoAlarm(sender)
                    && (neededNoLogin(sender) || (hadCurrentToken(sender) && wasAdministrator(sender)));
        }

        private boolean hadCurrentToken(LoggedSender sender) {
            return sender.accessRevision() >= Math.max(1, accessRevision) || tokens.include(sender);
        }

        private boolean hadNoAlarm(LoggedSender sender) {
            return cluster.alarms().isEmpty() && sender.index() > lastAlarm;
        }

        private boolean neededNoLogin(LoggedSender sender) {
            boolean enabledLater = firstEnabling > cluster.consistentIndex() && sender.index() > firstEnabling;
            return (!cluster.authentication() && sender.index() > lastDisabling && !enabledLater)
                    || (fromCreation && firstEnabling <= cluster.consistentIndex() && sender.index() < firstEnabling);
        }

        private boolean wasAdministrator(LoggedSender sender) {
            return sender.user().equals(StoredCluster.ROOT)
                    || (cluster.isAdministrator(sender.user())
                            && sender.index() <= cluster.consistentIndex()
                            && promotions.getOrDefault(sender.user(), 0L) < sender.index());
        }

        /** Anyone may create a lease, but a revocation is checked like a write of its keys. */
        private boolean counts(LoggedFact fact) {
            LoggedSender sender = fact.sender();
            if (fact.value().equals(LoggedFact.UNKNOWN) || !applied.test(sender.index())) {
                return false;
            }
            if (fact.topic() instanceof LoggedFact.OfLease) {
                return fact.value().equals(LoggedFact.PRESENT) ? hadNoAlarm(sender) : wasAccepted(sender);
            }
            return neededNoLogin(sender) || wasAdministrator(sender);
        }

        /** The newest first. */
        List<LoggedFact> facts() {
            Map<LoggedFact.Topic, String> later = new HashMap<>();
            List<LoggedFact> proven = new ArrayList<>();
            for (LoggedFact fact : facts) {
                String value = later.merge(
                        fact.topic(), fact.value(), (one, other) -> one.equals(other) ? one : LoggedFact.UNKNOWN);
                if (fact.value().equals(value)
                        && fact.owners().stream().noneMatch(later::containsKey)
                        && counts(fact)) {
                    proven.add(fact);
                }
            }
            return proven;
        }

        /** The last grant of one of {@code leases}, even if it was revoked later. */
        Optional<LoggedFact> grantOf(Set<Long> leases) {
            return facts.stream()
                    .filter(fact -> fact.topic() instanceof LoggedFact.OfLease(long id)
                            && leases.contains(id)
                            && fact.value().equals(LoggedFact.PRESENT)
                            && counts(fact))
                    .findFirst();
        }

        /** @param value its {@link Slice#lengthAndChecksum} */
        public boolean hasRemoved(Bytes key, long modRevision, long value) {
            return keys.removalOf(key, modRevision, () -> value)
                    .filter(this::wasAccepted)
                    .isPresent();
        }

        public Stream<Bytes> existingKeys() {
            return keys.kept().entrySet().stream()
                    .filter(key -> wasAccepted(key.getValue()))
                    .map(Map.Entry::getKey);
        }

        /** Passes on the names of the users and roles that are deleted. */
        public void deletions(Consumer<String> users, Consumer<String> roles) {
            for (LoggedFact fact : facts()) {
                if (fact.value().equals(LoggedFact.ABSENT) && fact.topic() instanceof LoggedFact.OfUser(String name)) {
                    users.accept(name);
                } else if (fact.value().equals(LoggedFact.ABSENT)
                        && fact.topic() instanceof LoggedFact.OfRole(String name)) {
                    roles.accept(name);
                }
            }
        }

        /** The users and roles that lack a change in {@code other}, each as {@code the user app}. */
        public List<String> outdatedIn(StoredCluster other) {
            return facts().stream()
                    .filter(fact -> !(fact.topic() instanceof LoggedFact.OfLease) && !fact.holdsIn(other, _ -> false))
                    .map(LoggedFact::subject)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }
}
