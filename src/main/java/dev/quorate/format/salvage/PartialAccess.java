package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.datadir.LoggedState;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Quoting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Completes the users and roles of a {@link PartialDatabase}, and states their loss. Of the logged changes, it applies only deletions. */
final class PartialAccess {

    private static final String USERS = "authUsers";
    private static final String ROLES = "authRoles";
    private static final List<String> BUCKETS = List.of("auth", USERS, ROLES);

    private final BucketSources sources;
    private final WriteLog log;
    private final Function<String, NavigableMap<Bytes, byte[]>> buckets;
    private final Set<String> statements = new LinkedHashSet<>();

    /** @param buckets those of the result, which are changed */
    PartialAccess(BucketSources sources, WriteLog log, Function<String, NavigableMap<Bytes, byte[]>> buckets) {
        this.sources = sources;
        this.log = log;
        this.buckets = buckets;
    }

    /** An older page of users or roles looks like the current one. It can be in its place only soon after a change. */
    static boolean mayBeStale(BucketDirectory directory, WriteLog log) {
        return BUCKETS.stream().anyMatch(directory::isPaged)
                && log.accessChanges(directory.index() - 10_000, directory.index()) > 0;
    }

    /** Returns the statements of the loss. */
    Set<String> complete(Optional<LoggedState.Proof> proof) throws DamagedException {
        addRemains(USERS, OtherLoss.ALL_USERS, OtherLoss.SOME_USERS);
        addRemains(ROLES, OtherLoss.ALL_ROLES, OtherLoss.SOME_ROLES);
        proof.ifPresent(logged -> logged.deletions(
                user -> buckets.apply(USERS).remove(Bytes.of(user)),
                role -> buckets.apply(ROLES).remove(Bytes.of(role))));
        StoredCluster result = result();
        boolean used = result.authentication()
                || !result.users().isEmpty()
                || !result.roles().isEmpty()
                || log.showsUsers();
        describeAge(used);
        proof.map(logged -> logged.outdatedIn(result))
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> statements.add(OtherLoss.ACCESS_CHANGES.line(String.join(", ", names))));
        addRoles(result.missingRoles().toList());
        if (!statements.isEmpty() && used) {
            statements.add(
                    "after the restore, check the users and roles with 'user list' and 'role list', and repeat the lost changes");
        }
        if (!result.authentication()) {
            describeDisabled(used);
        } else if (!result.isAdministrator(StoredCluster.ROOT)) {
            addRoot();
        }
        return statements;
    }

    /** The readable entries of a damaged bucket are newer than those of any other file. */
    private void addRemains(String name, OtherLoss all, OtherLoss some) {
        Optional<BucketDirectory> whole = sources.newestWith(name);
        if (whole.filter(sources.own()::contains).isEmpty() && !sources.own().isEmpty()) {
            buckets.apply(name).putAll(sources.own().getFirst().remains(name));
        }
        if (whole.isEmpty()) {
            int left = buckets.apply(name).size();
            statements.add(
                    left == 0 ? all.line(", if there were any") : some.line("; those that could be read: " + left));
        }
    }

    private StoredCluster result() throws DamagedException {
        var reader = new StoredClusterReader();
        for (String name : BUCKETS) {
            reader.bucket(slice(Bytes.of(name).unsafeArray()));
            for (Map.Entry<Bytes, byte[]> entry : buckets.apply(name).entrySet()) {
                reader.entry(slice(entry.getKey().unsafeArray()), slice(entry.getValue()));
            }
        }
        return reader.cluster();
    }

    private static Slice slice(byte[] bytes) {
        return new Slice(bytes, 0, bytes.length);
    }

    /** @param used whether there is any sign that the cluster had users */
    private void describeAge(boolean used) {
        List<BucketDirectory> origins = BUCKETS.stream()
                .flatMap(name -> sources.newestWith(name).stream())
                .toList();
        long index = origins.stream().mapToLong(BucketDirectory::index).min().orElse(0);
        int later = log.accessChanges(index, Long.MAX_VALUE);
        if (origins.stream().anyMatch(sources.unconnected()::contains)) {
            statements.add(
                    OtherLoss.OLD_ACCESS.line(
                            "from another file, to which the log does not connect; later changes may be lost, and passwords may be old"));
        } else if (used
                && index > 0
                && (later > 0
                        || !log.continues(index)
                        || origins.stream().anyMatch(origin -> mayBeStale(origin, log)))) {
            statements.add(OtherLoss.OLD_ACCESS.line("those of log index %d or earlier; %s"
                    .formatted(
                            index, later > 0 ? "later changes that are lost: " + later : "later changes may be lost")));
        }
    }

    private void describeDisabled(boolean used) {
        Optional<BucketDirectory> source = sources.newestWith("auth").filter(sources.own()::contains);
        if (log.enablesAuthenticationAfter(source.map(BucketDirectory::index).orElse(0L))) {
            statements.add(OtherLoss.WAS_ENABLED.line("; enable it again before clients connect"));
        } else if (used && source.filter(found -> log.continues(found.index())).isEmpty()) {
            statements.add(OtherLoss.MAYBE_ENABLED.line(", and the files do not say whether it was enabled"));
        } else if (source.isEmpty() && log.writes().isEmpty()) {
            statements.add("the files do not say whether the cluster used authentication; if it did, set it up again");
        }
    }

    /** Otherwise, every snapshot of the new cluster would contradict itself. */
    private void addRoles(List<String> missing) {
        missing.forEach(role -> buckets.apply(ROLES)
                .put(Bytes.of(role), new ProtobufMessage().text(1, role).toArray()));
        if (!missing.isEmpty()) {
            statements.add(
                    OtherLoss.SOME_ROLES.line(" or deleted, but users still have them; they now have no permissions: "
                            + missing.stream().map(Quoting::of).collect(Collectors.joining(", "))));
        }
    }

    /** No password matches an empty hash. But without this user, etcd would also refuse the certificate with which one is set. */
    private void addRoot() {
        var root = new ProtobufMessage()
                .text(1, StoredCluster.ROOT)
                .text(3, StoredCluster.ROOT)
                .message(4, new ProtobufMessage());
        buckets.apply(USERS).put(Bytes.of(StoredCluster.ROOT), root.toArray());
        statements.add(
                OtherLoss.NO_LOGIN.line(
                        "the password of root is lost, so nobody can log in as root; after the restore, run 'recover auth', or for containers and pods see 'runbook locked-out'"));
    }
}
