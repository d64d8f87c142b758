package dev.quorate.diagnosis.collect;

import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import java.util.List;

/**
 * Finds members whose hosts have new addresses. The draft of the cluster file only says where to search: an address counts if the applied one
 * cannot be reached, and the host at the new one has data.
 */
record RenumberedHosts(EvidenceCollector collector) {

    ClusterEvidence collect(AssessedCluster cluster, Depth depth) throws InterruptedException {
        ClusterEvidence applied = collector.of(cluster, depth);
        List<String> drafted = applied.members().stream()
                .filter(member -> member.host().isEmpty())
                .map(MemberEvidence::name)
                .filter(name ->
                        cluster.known().filter(known -> hasNewHost(known, name)).isPresent())
                .toList();
        if (drafted.isEmpty()) {
            return applied;
        }
        ClusterEvidence moved = collector.of(onNewHosts(cluster, drafted), depth);
        List<String> found = moved.members().stream()
                .filter(member ->
                        drafted.contains(member.name()) && member.data().isPresent())
                .map(MemberEvidence::name)
                .toList();
        if (found.isEmpty()) {
            return applied;
        }
        CommandNotes.say(
                "found the data of %s at the new address in the cluster file".formatted(String.join(", ", found)));
        return found.size() == drafted.size() ? moved : collector.of(onNewHosts(cluster, found), depth);
    }

    private static boolean hasNewHost(KnownCluster cluster, String member) {
        return !cluster.draft()
                .takeNewHostOf(member)
                .spec()
                .member(member)
                .equals(cluster.spec().member(member));
    }

    private static AssessedCluster onNewHosts(AssessedCluster cluster, List<String> members) {
        KnownCluster known = cluster.known().orElseThrow();
        for (String member : members) {
            known = known.draft().takeNewHostOf(member);
        }
        return cluster.as(known, cluster.unknown());
    }
}
