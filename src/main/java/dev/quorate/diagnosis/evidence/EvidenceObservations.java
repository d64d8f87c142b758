package dev.quorate.diagnosis.evidence;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.result.Observation.Answer;
import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.store.Integrity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.QuotaUse;
import dev.quorate.session.health.UncomparedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says for each thing that a diagnosis checks whether it is in order, is not, or is unknown. */
public record EvidenceObservations(ClusterEvidence evidence) {
    private static final String ENDPOINTS_ONLY = "only the endpoints were queried; run recover for a full check";

    private static final String NOT_ASKED = "the members were not asked";

    public List<Observation> all() {
        List<Observation> all = new ArrayList<>(hashes());
        if (evidence.hosts()) {
            evidence.members().forEach(member -> all.addAll(host(member)));
            all.addAll(evidence.site().peers().observations(evidence.answering()));
            evidence.members().forEach(member -> database(member).ifPresent(all::add));
            evidence.members().forEach(member -> strayFiles(member).ifPresent(all::add));
            evidence.members().forEach(member -> all.addAll(process(member)));
            all.addAll(logs());
            evidence.settings().members().stream()
                    .filter(found -> !found.problem().isEmpty())
                    .forEach(found -> all.add(Observation.unknown(Subject.SETTINGS, found.member(), found.problem())));
        } else {
            all.addAll(withoutHost(subject -> Observation.skipped(
                    subject, "", evidence.examined() ? "the hosts are not known" : ENDPOINTS_ONLY)));
        }
        evidence.state().filter(ClusterState::quorum).ifPresent(state -> all.addAll(serving(state)));
        all.addAll(evidence.client().load().unchecked());
        evidence.records()
                .unfinishedUnchecked()
                .ifPresent(why -> all.add(Observation.unknown(Subject.UNFINISHED_CHANGES, "", why.what())));
        return all;
    }

    public List<Observation> unchecked() {
        return all().stream().filter(each -> !each.known()).toList();
    }

    /** The members for which {@code subject} is known not to be in order. */
    public List<String> failing(Subject subject) {
        return all().stream()
                .filter(each -> each.subject() == subject && each.answer() == Answer.NO)
                .map(Observation::member)
                .toList();
    }

    /** The earlier findings that the evidence neither confirms nor refutes. */
    public List<SeenDiagnosis> unsettled() {
        return evidence.records().remembered().stream()
                .filter(seen -> !settles(seen.condition().rememberedUntil().orElse(Subject.HOST_FILES)))
                .toList();
    }

    /**
     * Whether {@code subject} was checked well enough to replace an earlier finding. The data of every voting member must have been
     * compared. Other findings are about members that serve, because they are dropped when a member starts or stops.
     */
    private boolean settles(Subject subject) {
        Predicate<MemberEvidence> matters = subject == Subject.DATA_HASHES
                ? MemberEvidence::votes
                : member -> evidence.conditionOf(member) == MemberCondition.SERVES;
        List<String> names = evidence.names(matters);
        List<Observation> relevant = all().stream()
                .filter(each -> each.subject() == subject)
                .filter(each -> each.member().isEmpty() || names.contains(each.member()))
                .toList();
        return relevant.stream().allMatch(Observation::known);
    }

    private List<Observation> hashes() {
        MemberHashes hashes = evidence.client().serving().hashes();
        List<Observation> all = new ArrayList<>();
        if (!(hashes.verdict() instanceof HashVerdict.NotCompared)) {
            all.add(Observation.of(Subject.DATA_HASHES, "", hashes.verdict() instanceof HashVerdict.Same));
        }
        hashes.uncompared().forEach(member -> all.add(uncompared(member)));
        return all;
    }

    private Observation uncompared(UncomparedMember member) {
        if (member.reason() == UncomparedMember.Reason.NOT_ASKED) {
            String absent = evidence.state().isEmpty() && !evidence.tooFewRun()
                    ? "Quorate has no client connection to the cluster"
                    : "there is no quorum";
            String asked = evidence.state()
                            .filter(state -> state.votes().voters() == 1)
                            .isPresent()
                    ? "the cluster has only one voting member"
                    : NOT_ASKED;
            String reason = evidence.quorum() ? asked : absent;
            return Observation.skipped(Subject.DATA_HASHES, "", evidence.examined() ? reason : ENDPOINTS_ONLY);
        }
        boolean impossible = member.reason() == UncomparedMember.Reason.LEARNER
                || evidence.state()
                        .filter(state -> state.behindProxy() || state.votes().voters() == 1)
                        .isPresent();
        return impossible
                ? Observation.skipped(Subject.DATA_HASHES, member.name(), member.why())
                : Observation.unknown(Subject.DATA_HASHES, member.name(), member.why());
    }

    private List<Observation> host(MemberEvidence member) {
        String name = member.name();
        if (member.host().isEmpty()) {
            return withoutHost(subject -> member.problem().isEmpty()
                    ? Observation.skipped(subject, name, "the member is not in the cluster file")
                    : Observation.unknown(subject, name, "the host is not responding"));
        }
        HostEvidence host = member.host().get();
        if (host.unread().isPresent()) {
            Failure why = host.unread().get();
            return withoutHost(subject -> why.refusal().sparesVolume()
                    ? Observation.skipped(subject, name, why.what())
                    : Observation.unknown(
                            subject,
                            name,
                            why.refusal() == Refusal.HIDDEN_LAYER
                                    ? "its files are out of sight"
                                    : "no temporary pod can run"));
        }
        String unread = evidence.readings().hosts().files().stream()
                .filter(reply -> reply.member().equals(name))
                .flatMap(reply -> reply.failure().stream())
                .filter(why -> why.refusal() == Refusal.UNANSWERED)
                .map(Failure::what)
                .findFirst()
                .orElse(evidence.site().kubernetes().unread().getOrDefault(name, member.problem()));
        return List.of(
                host.knowsFree()
                        ? Observation.of(Subject.FREE_SPACE, name, !host.diskFull())
                        : Observation.unknown(Subject.FREE_SPACE, name, "the host did not report it"),
                Observation.of(Subject.CLOCK, name, !host.clockFarOff()),
                unread.isEmpty()
                        ? Observation.of(Subject.HOST_FILES, name, !member.misconfigured())
                        : Observation.unknown(Subject.HOST_FILES, name, unread));
    }

    private List<Observation> process(MemberEvidence member) {
        List<Observation> unknown = new ArrayList<>();
        for (HostFact problem : evidence.runProblems(member)) {
            unchecked(problem.kind(), member)
                    .ifPresent(subject -> unknown.add(Observation.unknown(subject, member.name(), problem.what())));
        }
        return unknown;
    }

    private static Optional<Subject> unchecked(HostFact.Kind kind, MemberEvidence member) {
        if (kind == HostFact.Kind.UNKNOWN) {
            return Optional.of(member.answers() ? Subject.PROCESS : Subject.EXIT_REASON);
        }
        if (kind == HostFact.Kind.VOLUME_UNKNOWN) {
            return Optional.of(Subject.VOLUME);
        }
        if (kind == HostFact.Kind.OTHER_DATA_UNKNOWN) {
            return Optional.of(Subject.UNUSED_DATA);
        }
        return kind == HostFact.Kind.FILES_UNKNOWN && member.answers()
                ? Optional.of(Subject.HOST_FILES)
                : Optional.empty();
    }

    /** The logs count as checked only if all could be read. No verdict depends on them. */
    private List<Observation> logs() {
        boolean all = evidence.members().stream()
                .allMatch(member -> evidence.log(member).isPresent());
        return all
                ? List.of(Observation.of(
                        Subject.LOG,
                        "",
                        evidence.members().stream()
                                .flatMap(member -> evidence.log(member).stream())
                                .allMatch(log -> log.errors().isEmpty())))
                : List.of();
    }

    private Optional<Observation> database(MemberEvidence member) {
        return Optional.ofNullable(evidence.site().served().get(member.name()))
                .or(() -> member.data().filter(DataDirectory::startable).map(DataDirectory::integrity))
                .map(found -> found instanceof Integrity.NotChecked(String reason)
                        ? Observation.unknown(Subject.DATABASE, member.name(), "it " + reason)
                        : Observation.of(Subject.DATABASE, member.name(), found instanceof Integrity.Sound));
    }

    private static Optional<Observation> strayFiles(MemberEvidence member) {
        return member.host()
                .filter(host -> host.unread().isEmpty())
                .map(HostEvidence::strayFiles)
                .map(files -> files.failure()
                        .map(reason -> Observation.unknown(Subject.STRAY_FILES, member.name(), reason))
                        .orElseGet(() -> Observation.of(
                                Subject.STRAY_FILES,
                                member.name(),
                                files.sizes().isEmpty())));
    }

    private static List<Observation> withoutHost(Function<Subject, Observation> observation) {
        return Stream.of(Subject.FREE_SPACE, Subject.CLOCK, Subject.HOST_FILES, Subject.PEER_CONNECTIONS)
                .map(observation)
                .toList();
    }

    private List<Observation> serving(ClusterState state) {
        List<Observation> all = new ArrayList<>();
        if (state.behindProxy()) {
            all.add(Observation.skipped(
                    Subject.MEMBERS, "", "a gRPC proxy hides the members; to check them, specify their own endpoints"));
        }
        state.members().stream().filter(MemberState::healthy).forEach(member -> all.add(quota(member)));
        if (!evidence.examined() || !state.members().stream().allMatch(MemberState::healthy)) {
            String reason = evidence.examined() ? "checked only when all members are available" : ENDPOINTS_ONLY;
            all.add(Observation.skipped(Subject.DISK_SPEED, "", reason));
            all.add(Observation.skipped(Subject.DELETIONS, "", reason));
            return all;
        }
        state.members().forEach(member -> all.add(diskSpeed(member.name())));
        all.add(evidence.client().serving().deletion().coverage());
        all.addAll(routineChecks());
        if (evidence.loginRefusal().isEmpty()) {
            evidence.client().load().paths().stream()
                    .map(PathTrial::observation)
                    .distinct()
                    .forEach(all::add);
        }
        return all;
    }

    /** Only a cluster without their blockers is called healthy, and only then are the passed checks listed. */
    private List<Observation> routineChecks() {
        List<MemberReadings> members = evidence.readings().members();
        if (members.isEmpty()) {
            return Stream.of(Subject.READ, Subject.WATCH, Subject.BLOCKERS)
                    .filter(_ -> evidence.subject().unknown().isPresent())
                    .map(subject -> Observation.skipped(subject, "", NOT_ASKED))
                    .toList();
        }
        boolean complete = members.stream()
                .allMatch(
                        member -> !member.state().votes() || member.memberList().isPresent());
        return List.of(
                complete
                        ? Observation.of(Subject.BLOCKERS, "", true)
                        : Observation.unknown(Subject.BLOCKERS, "", "not all members reported their member list"));
    }

    private Observation quota(MemberState member) {
        return QuotaUse.of(
                        member,
                        member.endpoint().map(evidence.client().serving().quotas()::get))
                .map(use -> Observation.of(
                        Subject.QUOTA, member.name(), use.severity().isEmpty()))
                .orElseGet(() -> Observation.unknown(Subject.QUOTA, member.name(), "no metrics were available"));
    }

    private Observation diskSpeed(String member) {
        Double seconds = evidence.client().serving().syncs().get(member);
        return seconds == null
                ? Observation.unknown(Subject.DISK_SPEED, member, "no metrics were available")
                : Observation.of(Subject.DISK_SPEED, member, seconds <= Traffic.NOTABLE_SYNC);
    }
}
