package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the facts about a host that a person must deal with before its member can start. */
final class StartObstacles {

    /** The process runs, but does not answer this machine. */
    private static final Set<MemberCondition> SILENT = Set.of(MemberCondition.RUNS, MemberCondition.UNSEEN);

    private StartObstacles() {}

    /**
     * Those that no other advice removes. A rebuild creates the user and writes new files with the right owner and permissions, and other rules
     * have the advice for certificates that are known to be expired or rejected.
     */
    static List<HostFact> of(ClusterEvidence evidence, MemberEvidence member) {
        // The paths in settings that etcd has never accepted are not worth creating.
        boolean neverAccepted = member.failedOnSetting() && new UnformedCluster(evidence).isIncomplete();
        if (member.management().foreign() || !evidence.created() || neverAccepted) {
            return List.of();
        }
        boolean renewed = !evidence.allExpired().isEmpty()
                || member.findings().stream()
                        .anyMatch(found -> !found.certificates().rejected().isEmpty());
        boolean rebuilt = evidence.conditionOf(member).needsData();
        return Stream.concat(member.obstacles().stream(), tooOldToJoin(evidence, member).stream())
                .filter(obstacle -> switch (obstacle.kind()) {
                    case MISSING_DISK, STORAGE -> !member.diskFull();
                    case CERTIFICATE -> !renewed;
                    case OWN_CERTIFICATE, COPIED_DATA, RESET -> false;
                    case SERVER_CERTIFICATE ->
                        !renewed
                                && evidence.settings()
                                        .advertisesAnother(member.name())
                                        .isEmpty()
                                && SILENT.contains(evidence.conditionOf(member));
                    case OWNER, USER -> !rebuilt;
                    case STORED_URL ->
                        !rebuilt
                                && new RosterRow(evidence, member).wrongEntry().isEmpty()
                                && evidence.votesAtBest().present();
                    case PERMISSION -> !rebuilt || obstacle.command().isEmpty();

                    case ADDRESS -> member.data().isPresent() || !new UnformedCluster(evidence).isIncomplete();
                    case LOCK, PORT -> evidence.site().recovery().isEmpty();
                    default -> true;
                })
                .toList();
    }

    /** With a cluster file, the dry run of its repair finds this. */
    private static Optional<HostFact> tooOldToJoin(ClusterEvidence evidence, MemberEvidence member) {
        Optional<EtcdVersion> own = member.program();
        if (evidence.subject().unknown().isEmpty() || member.data().isPresent() || own.isEmpty()) {
            return Optional.empty();
        }
        return evidence.state()
                .flatMap(state -> state.versions().keySet().stream().findFirst())
                .filter(oldest -> oldest.minor() > own.get().minor())
                .map(oldest -> HostFact.of("too-old-to-join", oldest));
    }
}
