package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.base.failure.Failure;
import dev.quorate.change.journal.RevisionRecord;
import dev.quorate.feature.rescue.recover.EndpointEvidence.Identity;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the evidence. What keeps the other members from working together comes first: two clusters, a refused user, expired
 * certificates. After that the quorum decides.
 */
final class Assessor {

    /** Of a split cluster, the side that clients can write to is kept, then the one with more members, then with more writes. */
    private static final Comparator<List<Identity>> KEPT_FIRST = Comparator.<List<Identity>, Boolean>comparing(
                    Assessor::hasQuorum)
            .thenComparingInt(side -> names(side).size())
            .thenComparingLong(Assessor::revision)
            .reversed();

    /** Half of what a recovery adds to the revision by default: the old cluster may have taken writes since. */
    private static final long RAISED = 500_000_000;

    private final ClusterEvidence evidence;
    private final MemberAdvice members;

    private Assessor(ClusterEvidence evidence) {
        this.evidence = evidence;
        this.members = new MemberAdvice(evidence);
    }

    static Assessment of(ClusterEvidence evidence) {
        Assessment found = new Assessor(evidence).assess();
        return evidence.unknown()
                .filter(_ -> evidence.hosts())
                .map(unknown -> afterAdoption(found, unknown))
                .or(() -> evidence.recovery().map(recovery -> new RecoveryAdvice(found, recovery).assess()))
                .orElse(found);
    }

    /** No command can reach a cluster that is known only by SSH. */
    private static Assessment afterAdoption(Assessment found, UnknownCluster unknown) {
        List<Advice> advice = found.advice().stream()
                .map(each -> each.command().isEmpty() ? each : unknown.adoptFor(each))
                .toList();
        return new Assessment(found.evidence(), found.condition(), found.reasons(), advice);
    }

    /** In a split cluster, the member list may be that of the side that is given up. */
    static MemberCondition conditionInSplit(ClusterEvidence evidence, MemberEvidence member) {
        List<List<Identity>> sides = new Assessor(evidence).sides();
        List<String> old = new OldCluster(evidence).names();
        if (!old.isEmpty()) {
            sides = List.of(sides.stream()
                    .flatMap(List::stream)
                    .filter(each -> !old.contains(each.member()))
                    .toList());
        }
        if (old.contains(member.name())
                || sides.stream().skip(1).anyMatch(side -> names(side).contains(member.name()))) {
            return MemberCondition.FOREIGN;
        }
        return sides.getFirst().stream()
                .filter(kept -> kept.member().equals(member.name()))
                .map(kept -> kept.leader() == 0 ? MemberCondition.NO_LEADER : MemberCondition.SERVES)
                .findFirst()
                .orElseGet(() -> evidence.conditionOf(member));
    }

    private Assessment assess() {
        return new LoneStart(evidence)
                .assess()
                .or(new OldCluster(evidence)::assess)
                .or(this::split)
                .or(this::lockedOut)
                .or(this::expired)
                .or(this::rejected)
                .or(this::serving)
                .orElseGet(() -> new LostQuorum(evidence, members).assess());
    }

    private Optional<Assessment> split() {
        List<List<Identity>> sides = sides();
        if (sides.size() < 2) {
            return Optional.empty();
        }
        List<String> reasons = Stream.concat(
                        sides.stream()
                                .map(side -> "cluster %x: %s, revision %d"
                                        .formatted(
                                                side.getFirst().clusterId(),
                                                String.join(", ", names(side)),
                                                revision(side))),
                        sides.stream().skip(1).map(this::saveFirst))
                .toList();
        List<Advice> advice = sides.stream()
                .skip(1)
                .flatMap(side -> names(side).stream())
                .map(members::rebuild)
                .toList();
        return Optional.of(new Assessment(evidence, ClusterCondition.SPLIT, reasons, withFullest(sides, advice)));
    }

    /** Writes that clients sent to the wrong side are easier to compare and copy from a snapshot than from a data directory. */
    private String saveFirst(List<Identity> side) {
        Identity fullest =
                side.stream().max(Comparator.comparingLong(Identity::revision)).orElseThrow();
        EndpointEvidence at = evidence.endpoints().stream()
                .filter(endpoint -> endpoint.cluster().equals(Optional.of(fullest)))
                .findFirst()
                .orElseThrow();
        return "first save what only %s may have: snapshot save stray-%x.db --endpoints %s"
                        .formatted(
                                String.join(", ", names(side)),
                                fullest.clusterId(),
                                at.endpoint().text())
                + (evidence.unknown().isPresent() ? "" : " --context " + evidence.cluster());
    }

    /** The side that is usually kept may have started empty. Then the other side's data comes first. */
    private List<Advice> withFullest(List<List<Identity>> sides, List<Advice> usual) {
        Identity fullest = sides.stream()
                .flatMap(List::stream)
                .max(Comparator.comparingLong(Identity::revision))
                .orElseThrow();
        long kept = revision(sides.getFirst());
        if (!RevisionRecord.isFarLess(kept, fullest.revision())) {
            return usual;
        }
        List<Advice> advice = new ArrayList<>(usual);
        boolean fallen = evidence.highest()
                .filter(earlier -> RevisionRecord.isFarLess(kept, earlier.revision()))
                .isPresent();
        advice.add(fallen ? 0 : usual.size(), new RebuildAdvice(evidence).continueFrom(fullest.member()));
        return advice;
    }

    /** The members that answer, by cluster. Those without a leader fit several, so they are assigned last. */
    private List<List<Identity>> sides() {
        List<List<Identity>> sides = new ArrayList<>();
        List<Identity> all = evidence.endpoints().stream()
                .flatMap(endpoint -> endpoint.cluster().stream())
                .sorted(Comparator.comparing(member -> member.leader() == 0))
                .toList();
        for (Identity member : all) {
            sides.stream()
                    .filter(side -> side.getFirst().isWith(member))
                    .findFirst()
                    .ifPresentOrElse(side -> side.add(member), () -> sides.add(new ArrayList<>(List.of(member))));
        }
        return sides.stream()
                .sorted(Comparator.comparing((List<Identity> side) -> !isRecovered(side, sides))
                        .thenComparing(KEPT_FIRST))
                .toList();
    }

    /**
     * Whether {@code side} has replaced the others in a recovery, however many members they have. The record of that is on one
     * machine only, but every operator can see the raised revision.
     */
    private boolean isRecovered(List<Identity> side, List<List<Identity>> all) {
        return hasQuorum(side)
                && all.stream()
                        .filter(other -> !other.equals(side))
                        .allMatch(other -> evidence.history().outsiders().containsAll(names(other))
                                || revision(side) - revision(other) > RAISED);
    }

    private static boolean hasQuorum(List<Identity> side) {
        return names(side).size() > side.getFirst().members().size() / 2;
    }

    private static long revision(List<Identity> side) {
        return side.stream().mapToLong(Identity::revision).max().orElse(0);
    }

    /** Each member once, although several endpoints can lead to it. */
    private static List<String> names(List<Identity> side) {
        return side.stream().map(Identity::member).distinct().sorted().toList();
    }

    private Optional<Assessment> lockedOut() {
        Advice reset = members.onHosts(
                "recover auth" + evidence.scope(),
                "only if the password of root is lost: sets a new one; " + Advice.NOTHING_LOST);
        Advice login = new Advice("recover --user root" + evidence.context(), "asks for the password");
        return evidence.refusal()
                .or(evidence.serving()::refusal)
                .filter(_ -> !evidence.tooFewRun()) // then no login works, and no password can be set
                .map(refusal -> new Assessment(
                        evidence, ClusterCondition.LOCKED_OUT, List.of(refusal.what()), List.of(login, reset)));
    }

    private Optional<Assessment> expired() {
        return certificates(
                ClusterCondition.CERTIFICATES_EXPIRED,
                evidence.allExpired().stream().map(ExpiredCertificate::text).toList());
    }

    private Optional<Assessment> rejected() {
        return certificates(
                ClusterCondition.CERTIFICATES_REJECTED,
                evidence.members().stream()
                        .flatMap(member -> member.findings().stream())
                        .flatMap(found -> found.certificates().rejected().stream())
                        .toList());
    }

    private Optional<Assessment> certificates(ClusterCondition condition, List<String> reasons) {
        String without = anyHostAnswers() ? new RebuildAdvice(evidence).without() : "";
        Advice advice = members.onHosts(
                "recover certificates" + evidence.scope() + without,
                "puts valid certificates and their CA on all hosts; " + Advice.NOTHING_LOST);
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(new Assessment(
                        evidence,
                        condition,
                        reasons,
                        Stream.concat(Stream.of(advice), afterCertificates().stream())
                                .toList()));
    }

    private boolean anyHostAnswers() {
        return evidence.members().stream().anyMatch(member -> member.host().isPresent());
    }

    /** What is still needed when the certificates are valid and the members that can start are started. */
    private List<Advice> afterCertificates() {
        if (!anyHostAnswers() || !evidence.created()) {
            return List.of();
        }
        List<Advice> rest = evidence.quorum() || evidence.votesAtBest().present()
                ? members.steps(evidence.members(MemberCondition::needsData))
                : new LostQuorum(evidence, members).assess().advice();
        return Stream.concat(
                        rest.stream().limit(1).map(Advice::afterwards),
                        rest.stream().skip(1))
                .toList();
    }

    private Optional<Assessment> serving() {
        return evidence.state()
                .filter(ClusterState::quorum)
                .map(state -> new ServingCluster(evidence, state, members).assess());
    }

    /** What the hosts say that the condition of the members does not: full disks, wrong clocks, last words. */
    static List<String> reasons(ClusterEvidence evidence) {
        List<String> reasons = new ArrayList<>();
        evidence.silence().map(Failure::what).ifPresent(reasons::add);
        for (MemberEvidence member : evidence.members()) {
            List<String> own = new ArrayList<>();
            if (!member.trouble().isEmpty() && evidence.conditionOf(member) != MemberCondition.SERVES) {
                own.add(member.trouble());
            }
            member.host().filter(HostEvidence::diskFull).ifPresent(host -> own.add("its disk is full"));
            member.host()
                    .filter(HostEvidence::clockWrong)
                    .ifPresent(host ->
                            own.add("its clock is wrong by " + host.ahead().toSeconds() + " s"));
            member.findings().ifPresent(found -> own.addAll(of(found)));
            member.known().map(KnownLogLine::cause).ifPresent(own::add);
            own.stream().map(text -> member.name() + ": " + text).forEach(reasons::add);
        }
        return reasons;
    }

    private static List<String> of(MemberFindings found) {
        List<String> own = new ArrayList<>();
        found.data().flatMap(data -> data.damage()).ifPresent(own::add);
        found.installation()
                .portHolders()
                .forEach(holder -> own.add("its port is used by " + holder + ": stop that first"));
        if (found.installation().version().isEmpty()) {
            own.add("its etcd program is missing or does not run");
        }
        if (!found.reason().isEmpty()) {
            own.add("its log ends with: " + found.reason());
        }
        if (!found.differences().isEmpty()) {
            own.add("the cluster file differs from " + String.join(" and ", found.differences()));
        }
        return own;
    }
}
