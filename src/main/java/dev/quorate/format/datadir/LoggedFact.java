package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.kernel.output.Quoting;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * What is true of a lease, a user or a role after a request that etcd did not refuse, whether it succeeded or not: a user exists after its
 * addition either way ({@code auth/store.go} and {@code lease/lessor.go} of etcd).
 *
 * @param value {@link #PRESENT}, {@link #ABSENT} or {@link #UNKNOWN}; or the hash of a password, or the type of a permission
 */
record LoggedFact(LoggedSender sender, Topic topic, String value) {

    static final String PRESENT = "+";
    static final String ABSENT = "-";
    static final String UNKNOWN = "";

    /** bcrypt may refuse a longer password. */
    private static final int LONGEST_PASSWORD = 72;

    /** What a fact is about. */
    sealed interface Topic {}

    record OfLease(long id) implements Topic {}

    record OfUser(String name) implements Topic {}

    record OfRole(String name) implements Topic {}

    record OfPassword(String user) implements Topic {}

    record OfGrant(String user, String role) implements Topic {}

    record OfPermission(String role, KeyRange range) implements Topic {}

    /** @param kind the field of {@code body} in {@code raft_internal.proto} */
    static Optional<LoggedFact> of(LoggedSender sender, int kind, StoredMessage body) throws DamagedException {
        String name = body.bytes(1).text();
        String second = body.bytes(2).text();
        // Whether root may lose anything depends on whether authentication was enabled.
        String removed = name.equals(StoredCluster.ROOT) ? UNKNOWN : ABSENT;
        String added = name.isEmpty() || body.slice(2).length() > LONGEST_PASSWORD ? UNKNOWN : PRESENT;
        return Optional.ofNullable(
                switch (kind) {
                    case 8 ->
                        new LoggedFact(
                                sender,
                                new OfLease(body.number(2)),
                                body.number(2) != 0 && body.number(1) <= LoggedState.MAX_TTL ? PRESENT : UNKNOWN);
                    case 9 -> new LoggedFact(sender, new OfLease(body.number(1)), ABSENT);
                    case 1100 -> new LoggedFact(sender, new OfUser(name), added);
                    case 1101 -> new LoggedFact(sender, new OfUser(name), removed);
                    case 1103 -> new LoggedFact(sender, new OfPassword(name), hashIn(body));
                    case 1104 -> new LoggedFact(sender, new OfGrant(name, second), PRESENT);
                    case 1105 ->
                        new LoggedFact(sender, new OfGrant(name, second), second.equals(name) ? removed : ABSENT);
                    case 1200 -> new LoggedFact(sender, new OfRole(name), added);
                    case 1201 -> new LoggedFact(sender, new OfRole(name), removed);
                    case 1203 -> permission(sender, name, StoredMessage.of(body.slice(2)));
                    case 1204 -> new LoggedFact(sender, new OfPermission(name, rangeIn(body)), ABSENT);
                    default -> null;
                });
    }

    /** etcd 3.4 logs no hash: each member computes its own. */
    private static String hashIn(StoredMessage change) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(change.bytes(3).unsafeArray()))
                    .text();
        } catch (IllegalArgumentException _) {
            return UNKNOWN;
        }
    }

    /** Only newer releases refuse a range without keys. */
    private static LoggedFact permission(LoggedSender sender, String role, StoredMessage permission) {
        KeyRange range = rangeIn(permission);
        boolean valid = !range.key().isEmpty() && range.contains(range.key());
        long type = permission.number(1);
        Permission.Type[] types = Permission.Type.values();
        return new LoggedFact(
                sender,
                new OfPermission(role, range),
                valid && type >= 0 && type < types.length ? types[(int) type].name() : UNKNOWN);
    }

    private static KeyRange rangeIn(StoredMessage message) {
        return KeyRange.between(message.bytes(2), message.bytes(3));
    }

    /** The users and roles whose later addition or deletion ends this fact. */
    List<Topic> owners() {
        return switch (topic) {
            case OfLease _, OfUser _, OfRole _ -> List.of();
            case OfPassword(String user) -> List.of(new OfUser(user));
            case OfGrant(String user, String role) -> List.of(new OfUser(user), new OfRole(role));
            case OfPermission(String role, KeyRange _) -> List.of(new OfRole(role));
        };
    }

    /** A request about a user or a role that does not exist has failed, and a user without a password gets none. */
    boolean holdsIn(StoredCluster cluster, LongPredicate leases) {
        boolean present = !value.equals(ABSENT);
        return switch (topic) {
            case OfLease(long id) -> leases.test(id) == present;
            case OfUser(String name) -> cluster.user(name).isPresent() == present;
            case OfRole(String name) -> cluster.roles().containsKey(name) == present;
            case OfPassword(String name) ->
                cluster.user(name).stream()
                        .allMatch(user -> user.passwordHash().isEmpty()
                                || user.passwordHash().equals(value));
            case OfGrant(String name, String role) ->
                !cluster.hasRole(role)
                        || cluster.user(name).stream()
                                .allMatch(user -> user.roles().contains(role) == present);
            case OfPermission(String role, KeyRange range) ->
                !cluster.roles().containsKey(role)
                        || present
                                == cluster.roles().getOrDefault(role, List.of()).stream()
                                        .anyMatch(each -> each.range().equals(range)
                                                && (!present
                                                        || each.type().name().equals(value)));
        };
    }

    /** {@code the user app}. */
    String subject() {
        return switch (topic) {
            case OfLease(long id) -> "the lease %016x".formatted(id);
            case OfUser(String name) -> "the user " + Quoting.of(name);
            case OfPassword(String user) -> "the user " + Quoting.of(user);
            case OfGrant(String user, String _) -> "the user " + Quoting.of(user);
            case OfRole(String name) -> "the role " + Quoting.of(name);
            case OfPermission(String role, KeyRange _) -> "the role " + Quoting.of(role);
        };
    }

    /** Without the hash of a password. */
    @Override
    public String toString() {
        return subject();
    }
}
