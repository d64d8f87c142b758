package dev.quorate.diagnosis.evidence;

import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.format.store.Integrity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the hosts say about the whole cluster.
 *
 * @param v2 what a recovery would do to the keys of the v2 API
 * @param served the database of a member that serves alone, by its name; several members are compared by their hashes
 */
public record SiteEvidence(
        ClusterHistory history,
        Optional<UnfinishedRecovery> recovery,
        KubernetesEvidence kubernetes,
        PeerNetwork peers,
        RunEvidence runs,
        Loss.V2 v2,
        Map<String, Integrity> served) {
    /** For a cluster whose hosts were not asked. */
    public static SiteEvidence withoutHosts(PeerNetwork peers) {
        return new SiteEvidence(
                ClusterHistory.NONE,
                Optional.empty(),
                KubernetesEvidence.NONE,
                peers,
                RunEvidence.NONE,
                Loss.V2.UNAFFECTED,
                Map.of());
    }

    /** With more facts, about members that had none. */
    public SiteEvidence with(Map<String, List<HostFact>> more) {
        Map<String, List<HostFact>> all = new HashMap<>(runs.reports().problems());
        all.putAll(more);
        return new SiteEvidence(
                history,
                recovery,
                kubernetes,
                peers,
                new RunEvidence(
                        new RunReports(all, runs.reports().discards()), runs.cluster(), runs.logs(), runs.servers()),
                v2,
                served);
    }
}
