package dev.quorate.cluster.clients;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.application.Application;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Client URLs are added to a cluster, or go away.
 *
 * <p>Nothing reveals which endpoints a client has. It is presumed to have those that the cluster had before the changes began. So the
 * URLs that were added since are recorded, and the last of the others is known even if each member is moved by a command of its own.
 *
 * @param added the URLs that earlier changes have added, and that clients may not know
 * @param planned the URLs that the cluster will have when the command is complete, which may take further operations
 */
public record AddressChange(List<String> before, List<String> after, Set<String> added, List<String> planned)
        implements ClientChange {

    /** Empty if the URLs stay the same. */
    public static Optional<ClientChange> of(
            ClusterDirectory directory, List<String> before, List<String> after, List<String> planned) {
        if (before.isEmpty() || Set.copyOf(before).equals(Set.copyOf(after))) {
            return Optional.empty();
        }
        Set<String> recorded =
                Set.copyOf(directory.state(StateFile.ADDED_ENDPOINTS).lines());
        // Once all earlier URLs are gone, clients that still work know the present ones.
        return Optional.of(
                new AddressChange(before, after, recorded.containsAll(before) ? Set.of() : recorded, planned));
    }

    /** For an operation that removes {@code member}. */
    public static Optional<ClientChange> without(KnownCluster cluster, NodeSpec member) {
        ClusterSpec spec = cluster.spec();
        List<String> after = urls(
                spec,
                spec.members().stream().filter(other -> !other.equals(member)).toList());
        return of(cluster.clusterDirectory(), urls(spec, spec.members()), after, after);
    }

    /** For an operation that makes the hosts match the file. A member that only advertises another name stays reachable. */
    public static Optional<ClientChange> sinceApplied(KnownCluster cluster) {
        ClusterSpec spec = cluster.spec();
        List<String> after = urls(spec, spec.members());
        return cluster.lastComplete().flatMap(applied -> {
            boolean samePort = applied.configuration().ports().client()
                    == spec.configuration().ports().client();
            List<String> before = applied.members().stream()
                    .filter(old -> spec.member(old.name()).isPresent()
                            || at(spec, old.address()).isPresent())
                    .map(old -> at(spec, old.address())
                            .filter(_ -> samePort)
                            .map(new MemberUrls(spec)::advertiseClients)
                            .orElseGet(() -> new MemberUrls(applied).advertiseClients(old)))
                    .toList();
            return of(cluster.clusterDirectory(), before, after, after);
        });
    }

    private static Optional<NodeSpec> at(ClusterSpec spec, String address) {
        return spec.members().stream()
                .filter(member -> member.address().equals(address))
                .findFirst();
    }

    /** The URL at which each of {@code members} serves clients. */
    public static List<String> urls(ClusterSpec spec, List<NodeSpec> members) {
        return members.stream().map(new MemberUrls(spec)::advertiseClients).toList();
    }

    @Override
    public void begin(ClusterDirectory directory) {
        Set<String> all = new TreeSet<>(added);
        after.stream().filter(url -> !before.contains(url)).forEach(all::add);
        directory.state(StateFile.ADDED_ENDPOINTS).setLines(all);
    }

    private List<String> removed() {
        return before.stream().filter(url -> !after.contains(url)).toList();
    }

    @Override
    public boolean endsOldAccess() {
        return keepsNoOldUrl(after);
    }

    private boolean keepsNoOldUrl(List<String> urls) {
        return before.stream().filter(url -> !added.contains(url)).noneMatch(urls::contains);
    }

    /** A client can learn only of members that serve while its old address still does. */
    @Override
    public boolean isDiscoverable() {
        return endsOldAccess() && before.size() > 1;
    }

    @Override
    public boolean concernsEveryClient() {
        return !removed().isEmpty();
    }

    @Override
    public List<String> effect() {
        if (removed().isEmpty()) {
            return List.of();
        }
        String lost = String.join(", ", removed());
        String endpoints = String.join(",", planned);
        if (endsOldAccess()) {
            return List.of(
                    "A client that knows only the old addresses will lose the cluster when the last of them goes away: "
                            + lost,
                    "Give clients these endpoints: " + endpoints);
        }
        String stop = keepsNoOldUrl(planned) ? " The command stops before the last old address goes away." : "";
        return List.of(
                "Clients will no longer reach a member at %s.%s".formatted(lost, stop),
                "When the command is complete, the endpoints for clients are: " + endpoints);
    }

    @Override
    public Optional<String> advice(Application application) {
        if (removed().isEmpty()) {
            return Optional.empty();
        }

        return Optional.of("Before the last old address goes away, %s. Then %s. Without etcd, it %s."
                .formatted(application.toUse(planned), application.toRestart(), application.withoutEtcd()));
    }
}
