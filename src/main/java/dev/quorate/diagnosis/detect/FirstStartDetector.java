package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.repair.RebuildAdvice;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.DerivedOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects a cluster that somebody is still setting up. It has no data either, but there is nothing to recover. */
final class FirstStartDetector {

    private FirstStartDetector() {}

    /** A cluster that has lost all its data looks the same, so the restore remains as the alternative. */
    static Optional<Problem> neverFormed(ClusterEvidence evidence) {
        List<Cause> causes = List.of(
                Cause.fact(Cause.Kind.UNSTARTED, "no member uses data of a cluster that has ever had a leader"));
        return evidence.site().runs().servers().isEmpty() && new UnformedCluster(evidence).isIncomplete()
                ? Problem.ifAny(ClusterCondition.NEVER_FORMED, causes, FirstStartDetector::repair)
                : Optional.empty();
    }

    /** etcd reads the list of members only without data, so the cluster is created again from the roster. */
    private static RepairOptions repair(Repairs repairs) {
        ClusterEvidence evidence = repairs.evidence();
        Optional<String> byHand = hostFault(evidence);
        if (byHand.isEmpty() && listsMembers(evidence) && evidence.site().runs().allows(OwnerTask.CONFIGURE)) {
            return RepairOptions.of(
                            repairs.step(Action.START_OVER, RebuildAdvice.without(evidence.having(HostFact.Kind.RESET)))
                                    .onlyIf(Precondition.Kind.NEVER_USED))
                    .or(repairs.rebuild().otherData().mapSteps(step -> step.onlyIf(Precondition.Kind.USED_BEFORE)));
        }
        String remedy = byHand.map(fix -> fix + ", and start etcd on all hosts at the same time")
                .orElse(
                        "give all members their own names and URLs, the same initial-cluster and initial-cluster-token, and initial-cluster-state=new. etcd reads these only without data, so stop all members, move the contents of their data directories aside, and start them at the same time");
        return RepairOptions.of(repairs.step(Action.REPAIR_CONNECTION, "if this cluster has never run, " + remedy))
                .or(repairs.rebuild().otherData());
    }

    /** Members that a discovery service names are not in the roster, and may have formed the cluster. */
    private static boolean listsMembers(ClusterEvidence evidence) {
        return Setting.all().stream()
                .filter(DerivedOptions::discoversMembers)
                .flatMap(setting -> evidence.members().stream()
                        .flatMap(member -> evidence.settings().effective(member.name(), setting).stream()))
                .allMatch(entry -> entry.source().equals(ObservedSettings.DEFAULT));
    }

    /** The remedy for an error that the right names and URLs would not cure. */
    private static Optional<String> hostFault(ClusterEvidence evidence) {
        if (evidence.members().stream()
                .anyMatch(member -> member.has(HostFact.Kind.ADDRESS)
                        && new RosterRow(evidence, member).wrongSettings().isEmpty())) {
            return Optional.of(
                    "put each host's own address or 0.0.0.0 in its listen URLs, and the address at which others reach it in its advertised URLs and in initial-cluster");
        }
        return evidence.members(MemberCondition.EMPTY::equals).stream()
                .filter(member -> !member.misconfigured() && !wantsToJoin(evidence, member))
                .flatMap(member -> errors(evidence, member))
                .flatMap(error -> KnownLogLine.in(error).stream())
                .filter(line -> line.kind() != KnownLogLine.Kind.SYMPTOM
                        && !line.namesMember()
                        && !line.isAboutInitialCluster())
                .map(KnownLogLine::remedy)
                .findFirst();
    }

    /** There is nothing to join, whatever its error says. */
    private static boolean wantsToJoin(ClusterEvidence evidence, MemberEvidence member) {
        return evidence.settings()
                .effective(member.name(), Setting.INITIAL_CLUSTER_STATE)
                .filter(state -> state.value().equals("existing"))
                .isPresent();
    }

    /** A member that waits for its discovery service or for DNS runs without data, and has no fatal error. */
    private static Stream<String> errors(ClusterEvidence evidence, MemberEvidence member) {
        Stream<String> waiting = evidence.log(member).stream()
                .flatMap(log -> log.telling().stream())
                .map(error -> error.line().text());
        return Stream.concat(
                        member.findings().stream().map(FirstStartDetector::lastError),
                        member.hasProcess() ? waiting : Stream.empty())
                .filter(error -> !error.isEmpty());
    }

    /** The journal can lack the line of a process that systemd could not start. */
    private static String lastError(MemberFindings found) {
        return found.installation()
                .lastExit()
                .filter(exit -> found.reason().isEmpty() && exit.isBeforeProgram())
                .map(ProcessExit::text)
                .orElse(found.reason());
    }
}
