package dev.quorate.feature.rescue.recover;

import static dev.quorate.feature.rescue.recover.MemberEvidence.names;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.SizeLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a cluster without a quorum: whether it comes back by itself, from what is left, or only from a snapshot. */
record LostQuorum(ClusterEvidence evidence, MemberAdvice members) {

    /** A manifest has the time at which saving began, a file that at which it ended. */
    private static final Duration SAME_SNAPSHOT = Duration.ofMinutes(1);

    /** How long members that run get to answer in a second look. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final String LOOK_AGAIN = "recover --command-timeout " + PATIENCE.toSeconds() + "s";

    /** Leaves out the advice to give the members more time if they have had that. */
    static Assessment afterWaiting(Assessment found, Duration waited) {
        List<Advice> advice = found.advice().stream()
                .filter(each ->
                        waited.compareTo(PATIENCE) < 0 || !each.command().startsWith(LOOK_AGAIN))
                .toList();
        return new Assessment(found.evidence(), found.condition(), found.reasons(), advice);
    }

    Assessment assess() {
        if (!evidence.hosts()) {
            return withoutHosts();
        }
        if (!evidence.created()) {
            return notCreated();
        }
        Quorum atBest = evidence.votesAtBest();
        if (are(MemberCondition.RUNS).size() >= atBest.needed()) {
            return unanswered();
        }
        if (atBest.present()) {
            return new RolledBack(evidence, members)
                    .assess()
                    .or(() -> moved(atBest))
                    .orElseGet(this::startable);
        }
        if (!are(MemberCondition.UNREADABLE).isEmpty()) {
            return unreadable(are(MemberCondition.UNREADABLE));
        }
        if (evidence.survivor().isPresent()) {
            return lost(evidence.survivor().get(), atBest);
        }
        List<MemberEvidence> answering = evidence.members(MemberCondition::canVote);
        if (!answering.isEmpty()) {
            return unreadable(answering);
        }
        return evidence.members(MemberCondition::needsData).isEmpty() ? unknown() : dataLost();
    }

    private List<MemberEvidence> are(MemberCondition condition) {
        return evidence.members(each -> each == condition);
    }

    /**
     * Data without a record that its members joined is that of an interrupted {@code cluster up}, or of a cluster built elsewhere,
     * which {@code cluster up} would replace by an empty one.
     */
    private Assessment notCreated() {
        List<MemberEvidence> used = evidence.members().stream()
                .filter(member -> member.data().isPresent())
                .toList();
        if (used.isEmpty()) {
            Advice build = new Advice(members.up(), "builds the cluster on its hosts");
            return new Assessment(evidence, ClusterCondition.NOT_CREATED, List.of(), List.of(build));
        }
        return assessment(
                ClusterCondition.NOT_ADOPTED,
                List.of(
                        new Advice(
                                "",
                                "if the cluster was built elsewhere: start etcd on the hosts of %s, connect to it, then run cluster adopt %s --force"
                                        .formatted(names(used), evidence.cluster())),
                        new Advice(
                                members.up(),
                                "only if an interrupted cluster up left the data; else it builds an empty cluster")));
    }

    private Assessment withoutHosts() {
        Advice hosts = evidence.unknown().orElseThrow().checkHosts();
        if (evidence.state().isEmpty()) {
            return assessment(
                    ClusterCondition.UNKNOWN,
                    List.of(hosts, new Advice("context explain", "shows where the endpoints come from")));
        }
        List<MemberEvidence> silent = are(MemberCondition.SILENT);
        if (silent.isEmpty()) {
            return leaderless();
        }
        return assessment(
                ClusterCondition.NO_QUORUM,
                List.of(
                        hosts,
                        new Advice("", "start etcd on the hosts of " + names(silent) + ", if their data is there")));
    }

    /** What is lost depends on the data of all members, so nothing is given up before it is known. */
    private Assessment unreadable(List<MemberEvidence> unread) {
        String names = names(unread);
        return assessment(
                ClusterCondition.UNREADABLE,
                List.of(new Advice("", "make the files of " + names + " readable, then run recover again")));
    }

    /** No member is stopped, so starting them does not help. */
    private Assessment leaderless() {
        return assessment(
                ClusterCondition.LEADERLESS,
                List.of(new Advice(
                        evidence.hosts() ? "host logs --explain" + evidence.context() : "",
                        "as a rule, members do not reach each other's peer port, or a clock or a peer certificate is wrong:"
                                + " etcd's log says which")));
    }

    /** They may serve others: a busy machine or a firewall looks the same from here. */
    private Assessment unanswered() {
        return assessment(
                ClusterCondition.UNANSWERED,
                List.of(
                        new Advice(LOOK_AGAIN + evidence.scope(), "gives busy members more time"),
                        new Advice("host logs --explain" + evidence.context(), "shows what they complain about")));
    }

    /** A member's address is changed through a quorum, which the members that kept theirs must have. */
    private Optional<Assessment> moved(Quorum atBest) {
        Set<String> moved = evidence.history().moved();
        long staying = evidence.members(MemberCondition::canVote).stream()
                .filter(member -> member.votes() && !moved.contains(member.name()))
                .count();
        return evidence.survivor()
                .filter(_ -> staying < atBest.needed() && !moved.isEmpty())
                .map(best -> assessment(
                        ClusterCondition.MOVED,
                        List.of(new Advice(
                                rebuilding().continueFrom(best.name()).command(),
                                "makes a new cluster at the new addresses from %s, which has the most data; %s"
                                        .formatted(best.name(), Advice.NOTHING_LOST)))));
    }

    private Assessment startable() {
        List<MemberEvidence> full =
                evidence.members().stream().filter(MemberEvidence::diskFull).toList();
        if (!full.isEmpty()) {
            return assessment(
                    ClusterCondition.DISK_FULL,
                    List.of(new Advice(
                            "",
                            "make room on the hosts of " + names(full) + ", then " + members.up() + "; "
                                    + Advice.NOTHING_LOST)));
        }
        List<MemberEvidence> misconfigured = evidence.members(MemberCondition::canVote).stream()
                .filter(MemberEvidence::misconfigured)
                .toList();
        if (!misconfigured.isEmpty()) {
            return assessment(
                    ClusterCondition.MISCONFIGURED,
                    List.of(
                            new Advice(
                                    members.up(),
                                    "writes it as the cluster file says and starts the members; "
                                            + Advice.NOTHING_LOST),
                            new Advice("cluster drift" + evidence.scope(), "shows the differences first")));
        }
        if (are(MemberCondition.STOPPED).isEmpty()) {
            return leaderless();
        }
        List<Advice> owners = are(MemberCondition.STOPPED).stream()
                .flatMap(member -> members.repairOwner(member).stream())
                .toList();
        if (!owners.isEmpty()) {
            return assessment(ClusterCondition.MISCONFIGURED, Advice.inOrder(owners));
        }
        Stream<Advice> repairs = members.steps(evidence.members(MemberCondition::needsData)).stream();
        return assessment(
                ClusterCondition.STOPPED,
                Advice.inOrder(Stream.concat(Stream.of(members.startStopped()), repairs)
                        .toList()));
    }

    private Assessment lost(MemberEvidence survivor, Quorum atBest) {
        DataDirectory data = survivor.data().orElseThrow();
        List<MemberEvidence> silent = are(MemberCondition.HOST_SILENT);
        List<Advice> advice = new ArrayList<>();
        members.mountLog(evidence.members()).ifPresent(advice::add);
        Optional<Advice> restore = rebuilding().restore();
        boolean restoresMore = evidence.snapshotAfter(data).isPresent();
        restore.filter(_ -> restoresMore)
                .ifPresent(found -> advice.add(new Advice(found.command(), ifGone(silent) + found.effect())));
        String source = survivor.name()
                + data.part().map(part -> " with " + part.text()).orElse("");
        advice.add(new Advice(
                "recover force-new-cluster" + evidence.scope() + rebuilding().without(),
                "%scontinues from %s, up to revision %s%s"
                        .formatted(ifGone(silent), source, data.reachedRevision(), missing(data))));
        if (silent.size() >= atBest.missing()) {
            advice.add(new Advice(
                    "",
                    "start %d of the hosts of %s, then %s; %s"
                            .formatted(atBest.missing(), names(silent), members.up(), Advice.NOTHING_LOST)));
        } else if (!silent.isEmpty()) {
            advice.add(RebuildAdvice.startFirst(silent));
        }
        restore.filter(_ -> !restoresMore).ifPresent(advice::add);
        boolean anyStarts = !evidence.members(MemberCondition::canVote).isEmpty();
        return assessment(anyStarts ? ClusterCondition.QUORUM_LOST : ClusterCondition.ALL_DAMAGED, advice);
    }

    /** What the members that are gone may have had on top of that. */
    private String missing(DataDirectory data) {
        Optional<SizeLog.Entry> later = evidence.seen().filter(entry -> entry.revision() > data.highestRevision());
        return later.map(entry -> "; at least %d later writes are lost, as revision %d was seen at %s"
                        .formatted(
                                entry.revision() - data.highestRevision(),
                                entry.revision(),
                                RebuildAdvice.time(entry.time())))
                .orElse(
                        data.startable()
                                ? "; writes that only the other members have are lost"
                                : "; writes that only damaged files have are lost");
    }

    private Assessment dataLost() {
        List<MemberEvidence> silent = are(MemberCondition.HOST_SILENT);
        Advice restore = rebuilding()
                .restore()
                .orElseGet(() -> new Advice(
                        "recover restore FILE" + evidence.scope() + rebuilding().without(),
                        "from a snapshot that is kept elsewhere; there is none on this machine"));
        List<Advice> advice = new ArrayList<>();
        fetchScheduled().ifPresent(advice::add);
        advice.add(new Advice(restore.command(), ifGone(silent) + restore.effect()));
        if (!silent.isEmpty()) {
            advice.add(RebuildAdvice.startFirst(silent));
        }
        return assessment(ClusterCondition.DATA_LOST, advice);
    }

    /** Advice to copy the newest scheduled snapshot, unless this machine has one that is about as new. */
    private Optional<Advice> fetchScheduled() {
        Instant covered = evidence.snapshot()
                .map(last -> last.saved().plus(SAME_SNAPSHOT))
                .orElse(Instant.MIN);
        return evidence.members().stream()
                .flatMap(
                        member -> member
                                .findings()
                                .flatMap(MemberFindings::lastBackup)
                                .map(saved -> Map.entry(member.name(), saved))
                                .stream())
                .max(Map.Entry.comparingByValue())
                .filter(newest -> newest.getValue().isAfter(covered))
                .map(newest -> new Advice(
                        "snapshot copy " + newest.getKey() + ":" + evidence.context(),
                        "fetches the newest scheduled snapshot, saved %s; then run recover again"
                                .formatted(RebuildAdvice.time(newest.getValue()))));
    }

    private static String ifGone(List<MemberEvidence> silent) {
        return silent.isEmpty() ? "" : "only if the hosts that do not answer are gone for good: ";
    }

    /** That no host answers is more often a problem of this machine than the loss of them all. */
    private Assessment unknown() {
        String hosts = are(MemberCondition.HOST_SILENT).stream()
                .map(member -> " --host " + member.name() + "=ADDRESS")
                .collect(Collectors.joining());
        Advice check = new Advice(
                "host facts" + evidence.context(),
                "no host answers: check the network and the SSH settings in the cluster file");
        Advice restore = new Advice(
                "recover restore "
                        + evidence.snapshot()
                                .map(last -> rebuilding().word(last))
                                .orElse("FILE") + evidence.scope() + hosts,
                "only if all hosts are gone for good: builds the cluster on new ones; "
                        + evidence.snapshot()
                                .map(RebuildAdvice::losing)
                                .orElse("no snapshot was found on this machine"));
        return assessment(ClusterCondition.UNKNOWN, List.of(check, restore));
    }

    private Assessment assessment(ClusterCondition condition, List<Advice> advice) {
        return new Assessment(evidence, condition, Assessor.reasons(evidence), advice);
    }

    private RebuildAdvice rebuilding() {
        return new RebuildAdvice(evidence);
    }
}
