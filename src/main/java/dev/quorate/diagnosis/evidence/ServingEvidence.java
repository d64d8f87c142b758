package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberQuotas;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What can be wrong with members that serve.
 *
 * @param refusal why etcd does not know who this client is
 * @param traffic what each member did during a second or a few, by its name; measured only if all serve
 * @param quotas the maximum size of the database at each endpoint
 * @param currentBytes see {@link CurrentKeys#read}
 */
public record ServingEvidence(
        Optional<Failure> refusal,
        MemberHashes hashes,
        Map<String, Traffic> traffic,
        MassDeletion.Search deletion,
        Map<Endpoint, Long> quotas,
        long currentBytes) {

    public static final ServingEvidence NONE =
            new ServingEvidence(Optional.empty(), MemberHashes.NONE, Map.of(), MassDeletion.Search.NONE, Map.of(), 0);

    /** All but the traffic, which is measured afterwards so that these reads and watches are not counted as those of clients. */
    public static ServingEvidence of(EtcdClient client, EtcdSettings settings, ClusterState state)
            throws InterruptedException {
        Duration deadline = settings.timeouts().command();
        Map<Endpoint, Long> quotas = MemberQuotas.of(client, state, deadline);
        MemberHashes hashes = MemberHashes.of(client, state.members(), deadline);
        Optional<Failure> refusal = state.allServe() ? refusal(client, settings) : Optional.empty();
        MassDeletion.Search deletion =
                state.allServe() && refusal.isEmpty() ? deletion(client, state) : MassDeletion.Search.NONE;
        return new ServingEvidence(refusal, hashes, Map.of(), deletion, quotas, CurrentKeys.read(client, state));
    }

    public static ServingEvidence of(MemberHashes hashes, Map<Endpoint, Long> quotas) {
        return new ServingEvidence(Optional.empty(), hashes, Map.of(), MassDeletion.Search.NONE, quotas, 0);
    }

    public ServingEvidence with(Map<String, Traffic> measured) {
        return new ServingEvidence(refusal, hashes, measured, deletion, quotas, currentBytes);
    }

    /** The mean time that each member takes to sync its log, in seconds, by its name. */
    public Map<String, Double> syncs() {
        Map<String, Double> syncs = new TreeMap<>();
        traffic.forEach((name, seen) -> seen.meanSync().ifPresent(seconds -> syncs.put(name, seconds)));
        return syncs;
    }

    private static MassDeletion.Search deletion(EtcdClient client, ClusterState state) throws InterruptedException {
        long revision =
                state.members().getFirst().status().orElseThrow().header().revision();
        try {
            return MassDeletion.before(revision, client);
        } catch (OperatorException e) {
            return MassDeletion.Search.skipped(e.failure().what()); // the user may not read all keys
        }
    }

    /** Some releases tell anybody their status. A user with few permissions is not locked out, and may ask for its own roles. */
    private static Optional<Failure> refusal(EtcdClient client, EtcdSettings settings) {
        if (settings.credentials().isPresent()) {
            return Optional.empty();
        }
        Optional<String> user = settings.tls()
                .certificate()
                .filter(Files::exists) // one that was read from a member's host is only in memory
                .flatMap(
                        file -> PemFiles.certificates(file).getFirst().subject().commonName());
        return failureOf(() -> client.keys().range(RangeRequest.HEALTH.withSerializable(true)))
                .filter(failure -> failure.refusal().isAboutLogin())
                .filter(_ -> user.isEmpty()
                        || failureOf(() -> client.access().rolesOf(user.get())).isPresent());
    }

    private static Optional<Failure> failureOf(Runnable call) {
        try {
            call.run();
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        }
    }
}
