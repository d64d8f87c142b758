package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects a cluster that somebody is still setting up. It has no data either, but there is nothing to recover. */
final class FirstStartDetector {

    private FirstStartDetector() {}

    /** A cluster that has lost all its data looks the same, so the restore remains as the alternative. */
    static Optional<Problem> neverFormed(ClusterEvidence evidence) {
        return new UnformedCluster(evidence).isIncomplete()
                ? Optional.of(Problem.of(
                        ProblemKind.NEVER_FORMED,
                        List.of(Cause.fact(
                                Cause.Kind.UNSTARTED, "no member uses data of a cluster that has ever had a leader")),
                        repairs -> RepairOptions.of(repairs.step(
                                        Action.REPAIR_CONNECTION, "if this cluster has never run, " + remedy(evidence)))
                                .or(repairs.rebuild().otherData())))
                : Optional.empty();
    }

    private static String remedy(ClusterEvidence evidence) {
        long clusters = new UnformedCluster(evidence).clusters();
        List<String> blank = new UnformedCluster(evidence).blank();
        if (!blank.isEmpty()) {
            return "stop etcd on %s, move the contents of the data directory aside, and start it again: its log does not even list the members, so it will never hold an election"
                    .formatted(String.join(", ", blank));
        }
        if (clusters > 1) {
            return "give all members the same initial-cluster and initial-cluster-token (they have different cluster IDs now). etcd reads these only without data, so stop all members, move the contents of their data directories aside, and start them at the same time";
        }
        List<String> errors = evidence.members(MemberCondition.EMPTY::equals).stream()
                .flatMap(member -> errors(evidence, member))
                .toList();
        if (!errors.isEmpty()) {
            return correction(evidence, errors) + ", and start etcd on all hosts at the same time";
        }
        return clusters == 0
                ? "start etcd on all hosts at the same time"
                : "also start etcd on %s, because no member becomes ready until a majority is running"
                        .formatted(String.join(
                                ", ",
                                MemberEvidence.names(evidence.members(
                                        each -> each == MemberCondition.EMPTY || each == MemberCondition.STOPPED))));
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

    private static String correction(ClusterEvidence evidence, List<String> errors) {
        if (!evidence.having(HostFact.Kind.ADDRESS).isEmpty()) {
            return "put each host's own address or 0.0.0.0 in its listen URLs, and the address at which others reach it in its advertised URLs and in initial-cluster";
        }
        Optional<KnownLogLine> known = KnownLogLine.in(errors.getFirst())
                .filter(line -> line.kind() != KnownLogLine.Kind.SYMPTOM && !line.namesMember());
        boolean joins = evidence.settings().members().stream()
                .flatMap(member -> member.effective(Setting.INITIAL_CLUSTER_STATE.flag()).stream())
                .anyMatch(state -> state.sameValue("existing"));
        return joins
                        && known.filter(line -> line.kind() == KnownLogLine.Kind.SETTING)
                                .isEmpty()
                ? "change initial-cluster-state from existing to new"
                : known.map(KnownLogLine::remedy).orElse("fix the error that is quoted above");
    }
}
