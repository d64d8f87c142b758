package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks the cluster of the standing session for the prompt, in the background and without asking the operator
 * anything.
 */
public final class HealthProbe {

    /** Together with the time between two checks at most 3 s, so that an operator soon sees that a member hangs. */
    private static final ProbeTimeouts TIME =
            new ProbeTimeouts(Duration.ofMillis(1000), Duration.ofMillis(1400), Duration.ofMillis(1900));

    private final Sessions sessions;
    private final Connections connections;
    private final SizeLog sizes;

    /** @param sizes records the result of each check */
    public HealthProbe(Sessions sessions, Connections connections, SizeLog sizes) {
        this.sessions = sessions;
        this.connections = connections;
        this.sizes = sizes;
    }

    /** The cluster's health; empty if it cannot be determined. */
    public Optional<SeenHealth> look() throws InterruptedException {
        Optional<String> name = sessions.standing().cluster();
        Optional<EtcdClient> client = connections.clientInBackground();
        if (client.isEmpty()) {
            return Optional.of(new SeenHealth.LogIn());
        }
        ProbeResult look = ClusterProbe.look(client.get(), TIME);
        if (look instanceof ClusterState state) {
            sizes.add(state);
        }
        Optional<Failure> refusal = look.refusal();
        return refusal.isPresent() ? refused(refusal.get()) : Optional.of(summary(name, look));
    }

    private Optional<SeenHealth> refused(Failure failure) {
        if (failure.refusal() == Refusal.NOT_PERMITTED) {
            return sessions.standing().login().map(login -> new SeenHealth.NotPermitted(login.user()));
        }
        return failure.refusal().isAboutLogin() ? Optional.of(new SeenHealth.LogIn()) : Optional.empty();
    }

    private static SeenHealth summary(Optional<String> name, ProbeResult look) {
        return switch (look) {
            case ProbeResult.Nothing nothing -> new SeenHealth.Silent();
            case ClusterState state -> ClusterHealth.withAnsweringLeader(name, state);
        };
    }
}
