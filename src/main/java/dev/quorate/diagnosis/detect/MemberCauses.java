package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.evidence.StoredPeerUrls;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Cause.Kind;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.QuotaUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the hosts say that the conditions of the members do not: full disks, wrong clocks, the end of a log. */
final class MemberCauses {
    private MemberCauses() {}

    /** If another system runs etcd, its files are not where Quorate reads them, so they prove nothing. */
    static List<Cause> of(ClusterEvidence evidence) {
        if (!evidence.examined()
                || evidence.members().stream()
                        .anyMatch(member -> member.management().foreign())) {
            return List.of();
        }
        List<Cause> causes = new ArrayList<>();
        evidence.client().silence().ifPresent(failure -> causes.add(Cause.fact(Kind.NO_ANSWER, failure.what())));
        evidence.unlistedVoters()
                .forEach(voter -> causes.add(Cause.fact(
                        Kind.UNSTARTED,
                        "a member was added with the peer URL %s and never started, but counts towards the quorum%s"
                                .formatted(
                                        String.join(",", voter.peerUrls()),
                                        voter.peerUrlFault()
                                                .map("; that URL is invalid: "::concat)
                                                .orElse("")))));
        for (MemberEvidence member : evidence.members()) {
            if (evidence.isRetired(member) && !member.hasProcess()) {
                causes.add(excluded(member));
                continue;
            }
            causes.addAll(LogCauses.of(evidence, member));
            // The settings say more than the names of their files, which are listed first.
            evidence.changesOf(member)
                    .reversed()
                    .forEach(change -> causes.add(Cause.fact(Kind.SETTING, member.name(), change.what())));
            otherVersion(evidence, member).ifPresent(causes::add);
            causes.addAll(of(evidence, member));
            evidence.runProblems(member).stream()
                    .filter(problem -> problem.kind() == HostFact.Kind.UNUSUAL
                            && evidence.site().runs().isAdopted())
                    .forEach(problem -> causes.add(Cause.fact(
                            Kind.WARNING,
                            member.name(),
                            problem.what() + (problem.hasRemedy() ? "; " + problem.remedy() : ""))));
        }
        return causes;
    }

    static Cause learner(String name) {
        return Cause.fact(Kind.LEARNER, name, "it is a learner, so it does not vote and refuses most requests");
    }

    /** It replaces all other causes: what keeps such a member from starting, such as a disabled unit, must not be repaired. */
    private static Cause excluded(MemberEvidence member) {
        return Cause.fact(
                Kind.REMOVED_MEMBER,
                member.name(),
                "excluded by a recovery, and still has the old data; do not start it");
    }

    /** The fullest database of a cluster that has a quorum, unless it has room. */
    static List<Cause> fullest(ClusterEvidence evidence) {
        String why = CurrentKeys.fillDatabase(evidence)
                ? "; its current keys fill it, so a compaction would free little or nothing"
                : "";
        return evidence
                .state()
                .filter(ClusterState::quorum)
                .flatMap(state ->
                        QuotaUse.fullest(state, evidence.client().serving().quotas()))
                .filter(use -> use.severity().isPresent())
                .map(use -> Cause.fact(Cause.Kind.QUOTA, use.member(), use.text() + why))
                .stream()
                .toList();
    }

    /** What threatens the data of a member, whether or not a problem is about it. */
    static List<Cause> ofFiles(ClusterEvidence evidence) {
        return evidence.members().stream()
                .flatMap(member -> evidence.runProblems(member).stream()
                        .filter(fact ->
                                fact.is(HostFact.Kind.MISSING_DISK, HostFact.Kind.AT_RISK, HostFact.Kind.OTHER_DATA))
                        .map(fact -> Cause.fact(
                                fact.is(HostFact.Kind.OTHER_DATA) ? Kind.STRAY_FILES : Kind.HOST_OBSTACLE,
                                member.name(),
                                fact.what())))
                .toList();
    }

    private static List<Cause> of(ClusterEvidence evidence, MemberEvidence member) {
        String name = member.name();
        List<Cause> causes = new ArrayList<>();
        Optional<String> inRaft = member.state().flatMap(state -> state.raft().difference());
        if (inRaft.isPresent()) {
            causes.add(Cause.fact(Kind.VOTE_DIFFERS, name, inRaft.get()));
        } else if (!member.votes()) {
            causes.add(learner(name));
        }
        if (!member.problem().isEmpty()) {
            causes.add(Cause.fact(
                    member.host().isEmpty() ? Kind.HOST_UNREACHABLE : Kind.FILES_UNREADABLE, name, member.problem()));
        }

        outsideService(member).ifPresent(causes::add);
        member.data()
                .flatMap(StoredPeerUrls::leftAtDefault)
                .ifPresent(text -> causes.add(Cause.fact(Kind.WARNING, name, text)));
        unread(member).ifPresent(causes::add);
        if (member.diskFull()) {
            causes.add(Cause.fact(Kind.DISK_FULL, name, "its disk is full"));
        }
        member.host().ifPresent(host -> causes.addAll(of(name, host)));
        member.state()
                .flatMap(state -> state.member().wildcardClientUrl())
                .ifPresent(text -> causes.add(Cause.fact(Kind.WILDCARD_URL, name, text)));
        member.failedHandshake().ifPresent(failure -> causes.add(Cause.fact(Kind.NO_ANSWER, name, failure.what())));
        member.state()
                .map(MemberState::member)
                .filter(listed -> !listed.joined())
                .ifPresent(listed -> causes.add(neverJoined(evidence, name, listed)));
        boolean detailed = new RosterRow(evidence, member).isMisplaced()
                || member.has(HostFact.Kind.RESET)
                || evidence.subject().unknown().isPresent();
        member.findings().ifPresent(found -> causes.addAll(of(name, found, detailed)));
        return causes;
    }

    /** Its own data need not show the version of the cluster, as when it is joining. */
    private static Optional<Cause> otherVersion(ClusterEvidence evidence, MemberEvidence member) {
        List<String> running = evidence.state().stream()
                .flatMap(state -> state.versions().keySet().stream())
                .map(EtcdVersion::minorVersion)
                .toList();
        return member.findings()
                .filter(found -> !found.reason().isEmpty()
                        && found.newerCluster().isEmpty()
                        && !member.has(HostFact.Kind.VERSION))
                .flatMap(found -> found.installation().version())
                .filter(own -> !running.isEmpty() && !running.contains(own.minorVersion()))
                .map(own -> Cause.fact(
                        Kind.VERSION,
                        member.name(),
                        "its etcd binary has version %s, but the responding members run %s; unless this is an upgrade, install their version"
                                .formatted(own, running.getFirst())));
    }

    private static Optional<Cause> outsideService(MemberEvidence member) {
        return member.state()
                .filter(MemberState::healthy)
                .flatMap(_ -> member.host())
                .map(host -> switch (host.service()) {
                    case DEAD ->
                        "another etcd process is using its ports and data, because it responds although its service has failed; stop that process, then start the service";
                    case STOPPED ->
                        "etcd was started manually, or its unit has Type=forking instead of Type=notify, because it responds although its service has no process";
                    case PAUSED ->
                        "something keeps suspending its process (SIGSTOP), because it was suspended at one moment and responded at another";
                    case RUNNING -> "";
                })
                .filter(text -> !text.isEmpty())
                .map(text -> Cause.guess(Kind.PORT_IN_USE, member.name(), text));
    }

    private static Optional<Cause> unread(MemberEvidence member) {
        Kind kind = member.isUnread(Refusal.NO_VOLUME) ? Kind.NOT_RUNNING : Kind.HOST_OBSTACLE;
        return member.unread()
                .filter(why -> why.refusal() != Refusal.VOLUME_IN_USE)
                .map(why -> Cause.fact(kind, member.name(), why.what()));
    }

    private static List<Cause> of(String name, HostEvidence host) {
        List<Cause> causes = new ArrayList<>();
        host.strayFiles().finding().ifPresent(text -> causes.add(Cause.fact(Kind.STRAY_FILES, name, text)));
        if (host.clockWrong()) {
            String direction = host.ahead().isNegative() ? "behind" : "ahead of";
            String text = "its clock is %d s %s the clock of this machine"
                    .formatted(host.ahead().abs().toSeconds(), direction);
            causes.add(Cause.fact(Kind.CLOCK_WRONG, name, text));
        }
        return causes;
    }

    private static Cause neverJoined(ClusterEvidence evidence, String name, Member listed) {
        if (listed.peerUrlFault().isPresent()) {
            return Cause.fact(
                    Kind.UNSTARTED,
                    name,
                    "it can never join, because it was added with the invalid peer URL %s: %s"
                            .formatted(
                                    String.join(",", listed.peerUrls()),
                                    listed.peerUrlFault().get()));
        }
        boolean searched = (evidence.hosts() && evidence.subject().unknown().isPresent())
                || new AddedMembers(evidence).factOf(listed).isPresent();
        String inspect = searched
                ? ""
                : "; '%s' inspects its host"
                        .formatted(evidence.target()
                                .advise(Action.DIAGNOSE_OVER_SSH, List.of(), new AddedMembers(evidence).reachAll())
                                .command());
        return Cause.fact(
                Kind.UNSTARTED,
                name,
                "it is listed as never started, with the peer URL %s; to join, etcd must advertise that URL%s, and have initial-cluster-state=existing%s"
                        .formatted(
                                String.join(",", listed.peerUrls()),
                                evidence.quorum() ? " (or change it with 'member update')" : "",
                                inspect));
    }

    private static List<Cause> of(String name, MemberFindings found, boolean detailed) {
        List<Cause> causes = new ArrayList<>();
        found.management()
                .movedTo()
                .ifPresent(file ->
                        causes.add(Cause.fact(Kind.MANIFEST_MOVED, name, "its manifest has been moved to " + file)));
        found.data()
                .flatMap(DataDirectory::damage)
                .ifPresent(damage -> causes.add(Cause.fact(Kind.DATA_DAMAGED, name, damage)));
        found.data()
                .flatMap(DataDirectory::unusedLog)
                .map(
                        text -> text
                                + "; if you keep another snapshot elsewhere, fetch it with snapshot copy, then run recover again")
                .ifPresent(text -> causes.add(Cause.fact(Kind.DATA_DAMAGED, name, text)));
        found.installation()
                .obstacles()
                .forEach(obstacle -> causes.add(Cause.fact(kindOf(obstacle), name, obstacle.what())));
        found.installation()
                .unchecked()
                .forEach(what -> causes.add(Cause.fact(Kind.START_UNCHECKED, name, "Quorate could not check " + what)));
        found.installation().lastExit().ifPresent(exit -> causes.add(Cause.fact(Kind.PROCESS_EXIT, name, exit.text())));
        if (found.installation().version().isEmpty()
                && found.management().obstacle().isEmpty()) {
            causes.add(Cause.fact(Kind.PROGRAM_MISSING, name, "its etcd binary is missing or cannot be run"));
        }
        if (!found.installation().has(HostFact.Kind.VERSION)) {
            olderProgram(name, found).ifPresent(causes::add);
        }
        if (!found.differences().isEmpty() && !detailed) {
            causes.add(Cause.fact(
                    Kind.CONFIGURATION_DIFFERS,
                    name,
                    "Quorate's cluster file (cluster.yaml) differs from " + String.join(" and ", found.differences())
                            + " on the host"));
        }
        return causes;
    }

    private static Optional<Cause> olderProgram(String name, MemberFindings found) {
        return found.newerCluster()
                .map(cluster -> Cause.fact(
                        Kind.VERSION,
                        name,
                        "its etcd binary has version %s, but its data needs at least %s"
                                .formatted(found.installation().version().orElseThrow(), cluster)));
    }

    private static Kind kindOf(HostFact obstacle) {
        return switch (obstacle.kind()) {
            case OWNER -> Kind.WRONG_OWNER;
            case COPIED_DATA -> Kind.COPIED_DATA;
            case VERSION -> Kind.VERSION;
            case PORT -> Kind.PORT_IN_USE;
            case CERTIFICATE, OWN_CERTIFICATE, SERVER_CERTIFICATE -> Kind.CERTIFICATE_REJECTED;
            default -> Kind.HOST_OBSTACLE;
        };
    }
}
