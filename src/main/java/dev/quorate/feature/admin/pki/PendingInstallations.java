package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The certificates of a cluster that have changed on this machine, but not on its hosts. No host is contacted. */
record PendingInstallations(KnownCluster cluster, PkiStore pki) {
    private static final List<IndexEntry.Event> WRITING = List.of(
            IndexEntry.Event.AUTHORITY, IndexEntry.Event.ISSUED, IndexEntry.Event.IMPORTED, IndexEntry.Event.RENEWED);

    /** Empty unless the command means the PKI of a cluster that has been built. */
    static Optional<PendingInstallations> of(Stores stores, Values values) {
        return stores.builtCluster(values)
                .map(cluster -> new PendingInstallations(cluster, cluster.pki(stores.clock())));
    }

    /** Makes a command that writes to the PKI end with what is left to do on the hosts. */
    static CommandSpec reportedBy(CommandSpec command, Stores stores) {
        if (command.effect() == Effect.READS) {
            return command;
        }
        return command.handledBy(invocation -> {
            Optional<PendingInstallations> pending = of(stores, invocation);
            Map<Path, IndexEntry> before =
                    pending.map(PendingInstallations::latest).orElse(Map.of());
            command.handler().run(invocation);
            if (!IssueCommands.installs(invocation)) {
                pending.flatMap(each -> each.noteSince(before, IssueCommands.renews(invocation)))
                        .ifPresent(invocation::note);
            }
        });
    }

    /** The names of the certificates of which a member is on record with only an earlier one. */
    Set<String> outdated() {
        Set<String> names = new TreeSet<>();
        latest().values().forEach(current -> {
            for (NodeSpec member : cluster.spec().members()) {
                List<String> serials = installed(current.get("name"), member);
                if (!serials.isEmpty() && !serials.contains(current.get("serial"))) {
                    names.add(current.get("name"));
                }
            }
        });
        return names;
    }

    private List<String> installed(String name, NodeSpec member) {
        return Stores.withPeers(pki).stream()
                .flatMap(store -> store.installations().values().stream())
                .filter(entry ->
                        entry.get("name").equals(name) && entry.get("where").startsWith(member.name() + ":"))
                .map(entry -> entry.get("serial"))
                .toList();
    }

    /** The latest event that has written each certificate. Only the index is read, because a command may be about to replace a damaged file. */
    private Map<Path, IndexEntry> latest() {
        Map<Path, IndexEntry> latest = new LinkedHashMap<>();
        for (PkiStore store : Stores.withPeers(pki)) {
            store.entries().stream()
                    .filter(entry -> WRITING.stream().anyMatch(entry::is))
                    .forEach(entry -> latest.put(store.directory().resolve(entry.get("name")), entry));
        }
        return latest;
    }

    /** @param sameAuthority whether a changed CA is known to have its old key, so that it can simply be installed */
    private Optional<String> noteSince(Map<Path, IndexEntry> before, boolean sameAuthority) {
        Set<String> outdated = outdated();
        Set<String> changed = new TreeSet<>();
        latest().forEach((key, now) -> {
            IndexEntry old = before.get(key);
            boolean differs = old == null
                    ? !now.is(IndexEntry.Event.AUTHORITY)
                    : !old.get("serial").equals(now.get("serial"));
            if (differs
                    && (now.is(IndexEntry.Event.AUTHORITY)
                            || outdated.contains(now.get("name"))
                            || isForMembers(now.get("name")))) {
                changed.add(now.get("name"));
            }
        });
        if (changed.contains(PkiStore.AUTHORITY) && !sameAuthority) {
            return Optional.of(
                    "warning: the CA was replaced only on this machine; to check whether the members trust it, run 'cluster drift %s'"
                            .formatted(cluster.name()));
        }
        return note(changed);
    }

    private boolean isForMembers(String name) {
        return ClusterAuthority.of(cluster.spec()).stream()
                .flatMap(authority -> authority.requests().stream())
                .anyMatch(request -> request.name().equals(name) && request.profile() != CertificateProfile.CLIENT);
    }

    /** Empty if there are no {@code names}. */
    Optional<String> note(Set<String> names) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("warning: the hosts of %s do not have these new certificates yet: %s; %s"
                .formatted(
                        cluster.name(),
                        String.join(", ", names),
                        UsableHints.of(cluster.spec())
                                .in("to install them, run 'pki renew --install --cluster %s'"
                                        .formatted(cluster.name()))));
    }
}
