package dev.quorate.diagnosis.detect;

import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detectors for logins and certificates. */
final class AccessDetectors {
    private AccessDetectors() {}

    static Optional<Problem> lockedOut(ClusterEvidence evidence) {
        return evidence.loginRefusal()
                .map(refusal -> Problem.of(
                        ClusterCondition.LOCKED_OUT,
                        List.of(Cause.fact(Cause.Kind.LOGIN_REFUSED, refusal.what())),
                        repairs -> RepairOptions.of(logIn(repairs))
                                .or(repairs.step(Action.RESET_PASSWORD).onlyIf(Precondition.Kind.PASSWORD_LOST))));
    }

    private static Advice logIn(Repairs repairs) {
        Optional<String> byHand = repairs.evidence()
                .site()
                .runs()
                .first(HostFact.Kind.ROOT_LOGIN)
                .map(HostFact::remedy)
                .or(() -> Optional.of("log in with the right password, as a user with the root role")
                        .filter(_ -> repairs.evidence().target().hasUser()));
        return byHand.map(how -> repairs.step(Action.REPAIR_CONNECTION, how))
                .orElseGet(() -> repairs.logIn("checks the cluster as root"));
    }

    /** That Quorate may not look says nothing about the cluster. */
    static Optional<Problem> notPermitted(ClusterEvidence evidence) {
        String remedies = Stream.concat(
                        evidence.denial().stream(),
                        evidence.members().stream()
                                .filter(member -> member.isUnread(Refusal.KUBERNETES_DENIES))
                                .flatMap(member -> member.unread().stream()))
                .flatMap(failure -> failure.remedy().stream())
                .distinct()
                .collect(Collectors.joining("; "));
        return Problem.when(
                !remedies.isEmpty(),
                ClusterCondition.NOT_PERMITTED,
                Repair.of(Action.REPAIR_CONNECTION, List.of(), remedies));
    }

    static Optional<Problem> certificatesExpired(ClusterEvidence evidence) {
        return Problem.ifAny(
                ClusterCondition.CERTIFICATES_EXPIRED,
                ExpiredCertificate.causes(evidence.allExpired()),
                AccessDetectors::renew);
    }

    static Optional<Problem> certificatesRejected(ClusterEvidence evidence) {
        List<Cause> causes = evidence.members().stream()
                .flatMap(member -> member.findings().stream()
                        .flatMap(found -> found.certificates().rejected().stream())
                        .map(text -> new Cause(Cause.Kind.CERTIFICATE_REJECTED, member.name(), true, text)))
                .toList();
        return Problem.ifAny(ClusterCondition.CERTIFICATES_REJECTED, causes, AccessDetectors::renew);
    }

    /** The renewal also starts the members that can start. The steps after it are those that are still needed then. */
    private static RepairOptions renew(Repairs repairs) {
        ClusterEvidence evidence = repairs.evidence();
        boolean anyHostAnswers =
                evidence.members().stream().anyMatch(member -> member.host().isPresent());
        Action action = evidence.site().kubernetes().expired().isEmpty()
                ? Action.INSTALL_CERTIFICATES
                : Action.RENEW_WITH_KUBEADM;
        List<Advice> renewal =
                List.of(repairs.step(action, anyHostAnswers ? repairs.rebuild().without() : ""));
        if (!anyHostAnswers || !evidence.created()) {
            return RepairOptions.of(renewal);
        }
        RepairOptions rest = evidence.quorum() || evidence.votesAtBest().present()
                ? RepairOptions.of(repairs.members().steps(evidence.members(MemberCondition::needsData)))
                : repairs.next();
        return rest.precededBy(renewal);
    }

    static Optional<Problem> handshake(ClusterEvidence evidence) {
        return evidence.client()
                .failedHandshake()
                .map(failure -> Problem.of(
                        ClusterCondition.MEMBER_TLS_FAILED,
                        Repair.of(
                                Action.REPAIR_CONNECTION,
                                List.of(),
                                Objects.requireNonNullElse(failure.hint(), "check --cacert, --cert and --key"))));
    }
}
