package dev.quorate.change.clients;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.application.PatroniLockout;
import dev.quorate.model.application.PatroniMember;
import dev.quorate.session.clients.ApplicationSurvey;
import java.util.List;
import java.util.Optional;

/** Tells the operator if the etcd that an operation installs locks out the Patroni that uses the cluster. */
public final class PatroniNotice {

    private PatroniNotice() {}

    /** Sends no request unless one of {@code versions} can do that with the settings of a member. */
    public static List<String> of(OperationContext cluster, List<EtcdVersion> versions) {
        Optional<PatroniLockout> possible = lockout(cluster, versions);
        if (possible.isEmpty()) {
            return List.of();
        }
        boolean changes = cluster.current().stream()
                .anyMatch(member -> changes(member, possible.get().etcd()));
        try (EtcdClient client = cluster.etcd().connect()) {
            PatroniLockout lockout = possible.get().withAuthentication(authentication(client.access()));
            return lockout.isPossible() ? lines(lockout, ApplicationSurvey.of(client), changes) : List.of();
        } catch (OperatorException e) {
            return lines(possible.get(), ApplicationSurvey.unknown(e.failure().what()), changes);
        }
    }

    /** For the first of {@code versions} with which a member can lock Patroni out. */
    public static Optional<PatroniLockout> lockout(OperationContext cluster, List<EtcdVersion> versions) {
        return versions.stream()
                .flatMap(version -> cluster.all().stream()
                        .map(member -> PatroniLockout.of(version, member.node().settings())))
                .filter(PatroniLockout::isPossible)
                .findFirst();
    }

    private static boolean changes(NodeLayout member, EtcdVersion version) {
        return member.former()
                .map(former -> PatroniLockout.of(former.version(), former.settings()))
                .filter(PatroniLockout.of(version, member.node().settings())::equals)
                .isEmpty();
    }

    /** @param changes if the records show no change, a host may still get another version, so a Patroni that is known to be old is reported */
    static List<String> lines(PatroniLockout lockout, ApplicationSurvey survey, boolean changes) {
        if (changes && survey.failure().isPresent()) {
            return List.of(lockout.unknown(
                    "It is unknown whether Patroni uses this cluster, because the keys could not be read"));
        }
        return survey.patroni().stream()
                .filter(seen -> changes || seen.nodes().stream().anyMatch(PatroniMember::isOld))
                .flatMap(seen -> lockout.warning(seen.described(), seen.nodes()).stream())
                .toList();
    }

    /** etcd 3.4 does not report it, but it cannot be enabled without the user root. */
    private static Optional<Boolean> authentication(Access access) {
        try {
            if (!access.users().names().contains(StoredCluster.ROOT)) {
                return Optional.of(false);
            }
        } catch (OperatorException e) {
            if (e.failure().refusal().isAboutLogin()) {
                return Optional.of(true);
            }
            throw e;
        }
        try {
            return Optional.of(access.status().enabled());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
