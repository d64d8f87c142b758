package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.ClusterSpec;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the connection that was saved when a cluster was adopted. It is needed if the cluster's certificates were
 * issued elsewhere.
 */
@FunctionalInterface
public interface SavedConnection {

    Optional<EtcdSettings> to(String cluster);

    /** The user that the operator has named for {@code cluster}, with the password; may ask for it. */
    default Optional<EtcdSettings.Credentials> login(ClusterSpec cluster) {
        return Optional.empty();
    }

    /** The TLS files that the operator has named for {@code cluster}. */
    default EtcdSettings.Tls offered(ClusterSpec cluster) {
        return EtcdSettings.Tls.NONE;
    }

    /** Saves the first connection to a cluster that has been joined. Does nothing where there are no contexts. */
    default void add(String cluster, EtcdSettings settings, Consumer<String> notes) {}

    /** See {@link ContextGuard#requireName}. */
    default void requireName(KnownCluster cluster) {}

    /** See {@link ContextGuard#beforeJoining}. */
    default void beforeJoining(Invocation invocation, KnownCluster cluster) throws InterruptedException {}

    /** @throws OperatorException if no connection was saved */
    default EtcdSettings require(String cluster) {
        return to(cluster)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "there is no saved connection to " + cluster
                                + ", and its certificates were not issued on this machine",
                        ("to log in with a member's certificate, run 'cluster adopt %1$s --hosts HOST --force --copy-certificate'; or"
                                        + " save a connection: connect ENDPOINTS --cacert ... --cert ... --key ..., then context save %1$s")
                                .formatted(cluster)));
    }
}
