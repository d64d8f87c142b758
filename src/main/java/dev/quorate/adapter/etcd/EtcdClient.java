package dev.quorate.adapter.etcd;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Failure;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A client of one cluster. It is cheap to create, because it connects only on the first call. Closing it ends its
 * watches and calls.
 */
public interface EtcdClient extends AutoCloseable {

    List<Endpoint> endpoints();

    Keys keys();

    Watches watches();

    Leases leases();

    Membership membership();

    Maintenance maintenance();

    Access access();

    /** A client of the same cluster that uses only {@code endpoint}; it is closed with this client. */
    EtcdClient at(Endpoint endpoint);

    /**
     * The certificate that the server at {@code endpoint} presents, valid or not; empty if the connection does not use
     * TLS.
     */
    Optional<X509Certificate> serverCertificate(Endpoint endpoint);

    /** Whether something accepts connections at {@code endpoint}, so that it may still answer. Waits only briefly. */
    default boolean listens(Endpoint endpoint) {
        return portState(endpoint) == PortState.OPEN;
    }

    PortState portState(Endpoint endpoint);

    /** The time to add to a timeout because the cluster is far away. Zero until this client has connected, and for a cluster nearby. */
    default Duration distanceAllowance() {
        return Duration.ZERO;
    }

    /** Whether round trips take longer than the work of this machine, so that it pays to ask several things at once. */
    default boolean isDistant() {
        return distanceAllowance().isPositive();
    }

    /** A query that begins now if the cluster is distant, so that it shares its round trips with the caller's next ones. */
    default <T> Pending<T> ask(Pending.Work<T> query) {
        return Pending.of(isDistant(), query);
    }

    /** The endpoints to which a connection is open, including those of other members that have been asked. */
    default List<Endpoint> connected() {
        return List.of();
    }

    /** Begins to connect to {@code wanted}, and neither waits nor sends a request. A failure is left to the first call. */
    default void connectInAdvance(List<Endpoint> wanted) {}

    /**
     * The metrics of the member at {@code endpoint}, in Prometheus's text format.
     *
     * @throws dev.quorate.base.failure.OperatorException if the metrics cannot be read
     */
    String metrics(Endpoint endpoint);

    /**
     * The HTTP page at {@code path} of {@code endpoint}; empty if the server has no such page.
     *
     * @throws dev.quorate.base.failure.OperatorException if the page cannot be read
     */
    default Optional<String> page(Endpoint endpoint, String path) {
        return Optional.empty();
    }

    /**
     * The hash that a member reports at its peer URL, where the others check it for corruption. A learner reports it only there.
     *
     * @return empty if the member cannot be asked from this machine, or does not have that revision
     */
    default Optional<HashKv> peerHash(Endpoint peerUrl, long revision, Duration timeout) {
        return Optional.empty();
    }

    /**
     * Reads one key through the JSON gateway of {@code endpoint}, without a login.
     *
     * @throws dev.quorate.base.failure.OperatorException if there is no HTTP response
     */
    GatewayAnswer gateway(Endpoint endpoint);

    /**
     * Whether the member at {@code endpoint} is ready to serve clients, according to its own health checks.
     *
     * @param timeout how long to wait for the answer
     */
    Readiness readiness(Endpoint endpoint, Duration timeout);

    @Override
    void close();

    /** Whether the user's password was not checked, because authentication was disabled at the login. */
    default boolean lacksToken() {
        return false;
    }

    /** Whether a recovery has left out the member that has sent {@code header} from {@code endpoint}. */
    default boolean isRetired(Endpoint endpoint, ResponseHeader header) {
        return false;
    }

    /** Sends no further call to {@code foreign}, the endpoints of other clusters, unless the call names one. Replaces the earlier list. */
    default void avoid(List<Endpoint> foreign) {}

    /** Where results are kept that need not be asked for again; empty unless this is the client of a dry run. */
    default Optional<Observations> observations() {
        return Optional.empty();
    }

    /** See {@link Tunnels#openedAfter}. */
    default boolean tunnelOpenedAfter(long time) throws InterruptedException {
        return false;
    }

    default TunnelFallback fallback() {
        return TunnelFallback.NONE;
    }

    /**
     * Why this machine has no way to the port of a member on an SSH host. Empty if the port accepts or refuses connections, directly or
     * through the host, so the member may be stopped. Also empty for all other endpoints, which are not tried.
     */
    default Optional<Failure> obstacleTo(Endpoint endpoint) throws InterruptedException {
        return fallback().obstacleTo(endpoint);
    }
}
