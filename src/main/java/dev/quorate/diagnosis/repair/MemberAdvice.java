package dev.quorate.diagnosis.repair;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.change.up.RepairMembers;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.KubeadmNodes;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What to do about one member while the others have a quorum. */
public record MemberAdvice(Repairs repairs, ClusterEvidence evidence) {

    /** Makes {@code cluster up} start members, and change nothing else. */
    public static final String START_ONLY = " --start-only";

    private List<Advice> of(MemberEvidence member) {
        List<String> name = List.of(member.name());
        if (new KubeadmNodes(evidence).joinsNow(member)) {
            return replaceMachine(member);
        }
        if (isLeaving(member)) {
            return List.of(repairs.step(Action.SHRINK_CLUSTER, name));
        }
        if (new RosterRow(evidence, member).isMisplaced()) {
            return correct(List.of(member));
        }
        return switch (evidence.conditionOf(member)) {
            case REFUSES -> List.of(rejectsToken(member) ? repairs.step(Action.RESTART_MEMBER, name) : start(member));
            case SERVES, UNSEEN, STOPPED -> List.of(start(member));
            case NO_LEADER, RUNS -> List.of(notTakingPart(member));
            case DAMAGED, FOREIGN, NOT_LISTED ->
                List.of(rebuild(member.name()).onlyIf(Precondition.Kind.LOG_GONE, lackingLog(List.of(member))));
            case EMPTY ->
                List.of(repairs.step(Action.REPLACE_MEMBER, name)
                        .onlyIf(Precondition.Kind.MEMBER_WANTED, isStranger(member) ? name : List.of()));
            case UNREADABLE -> List.of(repairs.step(Action.MAKE_READABLE, name));
            case NOT_INSPECTED ->
                List.of(repairs.step(
                        Action.REMOVE_OBSTACLE,
                        name,
                        member.unread().flatMap(Failure::remedy).orElse("")));
            case HOST_SILENT ->
                replaceMachine(member).stream()
                        .map(step -> repairs.ifLost(step, name))
                        .toList();
            case SILENT -> List.of(silent(member));
        };
    }

    /** Nothing on its host, and no start under its entry, shows that the address was not mistyped. */
    private static boolean isStranger(MemberEvidence member) {
        return member.has(HostFact.Kind.RESET) && (!member.listed() || isUnstarted(member));
    }

    /** Rebuilding it would undo a removal that an operator has asked for. */
    private boolean isLeaving(MemberEvidence member) {
        return !member.listed()
                && evidence.records().unfinished().stream()
                        .anyMatch(operation -> operation.kind() == UnfinishedOperation.Kind.SHRINK
                                && operation.member().equals(member.name()));
    }

    /** A token that a quorum accepts is valid, so the member has lost some of its state in memory. */
    private boolean rejectsToken(MemberEvidence member) {
        return evidence.quorum()
                && member.state()
                        .flatMap(MemberState::failure)
                        .filter(failure -> failure.refusal() == Refusal.INVALID_TOKEN)
                        .isPresent();
    }

    /** A node that has joined in its place only needs to be adopted. */
    private List<Advice> replaceMachine(MemberEvidence member) {
        boolean replaced =
                !member.listed() && !new KubeadmNodes(evidence).joined().isEmpty();
        return replaced ? List.of() : repairs.machines().replaceMachine(member.name(), member.listed());
    }

    /** Gives {@code members} the URLs of the cluster file: first in the member list, then in their settings. */
    public List<Advice> correct(List<MemberEvidence> members) {
        List<Advice> steps = new ArrayList<>();
        List<RosterRow> rows =
                members.stream().map(member -> new RosterRow(evidence, member)).toList();
        rows.stream()
                .filter(row -> evidence.quorum() && row.wrongEntry().isPresent())
                .forEach(row -> steps.add(repairs.step(
                        Action.CORRECT_PEER_URL,
                        List.of(row.member().name()),
                        Quoting.of(row.peerUrl().orElseThrow().text()))));
        List<RosterRow> edited = rows.stream()
                .filter(row ->
                        row.member().misconfigured() || !row.wrongSettings().isEmpty())
                .toList();
        if (!edited.isEmpty()) {
            steps.addAll(rewrite(edited));
        }
        return steps;
    }

    /** A member that runs and is not seen without a leader may be serving clients, so only a person may have it restarted. */
    private List<Advice> rewrite(List<RosterRow> rows) {
        List<MemberEvidence> members = rows.stream().map(RosterRow::member).toList();
        List<String> names = MemberEvidence.names(members);
        // If the files are as they should be and were read, the process has its URLs from somewhere else.
        boolean ours = repairs.mayConfigure()
                && rows.stream()
                        .anyMatch(row -> row.member().misconfigured()
                                || row.member().findings().isEmpty()
                                || row.awaitsRestart());
        if (!ours && rows.stream().noneMatch(row -> row.wrongSettings().isEmpty())) {
            return rows.stream().map(this::rewriteByHand).toList();
        }
        List<MemberEvidence> running = rows.stream()
                .filter(row -> row.isMisplaced() || row.isMisnamed())
                .map(RosterRow::member)
                .filter(member -> member.hasProcess()
                        && !member.keepsFailing()
                        && evidence.conditionOf(member) != MemberCondition.NO_LEADER)
                .toList();
        int others = evidence.names(member -> member.votes()
                        && evidence.conditionOf(member) == MemberCondition.SERVES
                        && !running.contains(member))
                .size();
        boolean outage = !running.isEmpty() && others < evidence.votesAtBest().needed();
        boolean serving = running.stream().anyMatch(member -> evidence.conditionOf(member) != MemberCondition.RUNS);
        return List.of(
                outage || serving
                        ? repairs.step(Action.CORRECT_MEMBERS, names, only(members) + (outage ? " --allow-outage" : ""))
                        : repairs.step(Action.CONFIGURE_MEMBERS, names, only(members)));
    }

    /**
     * The flags that limit {@code cluster up} to {@code meant}, and to those that a quorum may need. It would otherwise restart other
     * members too, or fail on them. An unfinished change needs the whole command.
     */
    private String only(List<MemberEvidence> meant) {
        List<String> names = evidence.names(member -> meant.contains(member)
                || (!evidence.quorum()
                        && member.host().isPresent()
                        && evidence.conditionOf(member).canVote()
                        && (!member.hasProcess() || member.keepsFailing() || member.misconfigured())));
        return names.size() < evidence.members().size()
                        && evidence.records().unfinished().isEmpty()
                ? RepairMembers.flags(names)
                : "";
    }

    private Advice rewriteByHand(RosterRow row) {
        return repairs.step(
                Action.CHANGE_SETTING,
                List.of(row.member().name()),
                row.wrongSettings().stream()
                        .map(entry -> entry.setting() + "=" + row.rightValue(entry))
                        .collect(Collectors.joining(" and ", "set ", ", and restart etcd")));
    }

    private Advice notTakingPart(MemberEvidence member) {
        List<String> name = List.of(member.name());
        if (member.misconfigured()) {
            return repairs.step(Action.CONFIGURE_MEMBERS, name, only(List.of(member)));
        }
        if (member.keepsFailing() && member.known().isPresent()) {
            return start(member); // it has a process only for a moment
        }
        Optional<String> handshake = evidence.client().failedHandshake().flatMap(Failure::remedy);
        if (handshake.isPresent() && member.obstacles().isEmpty()) {
            return repairs.step(Action.REPAIR_CONNECTION, handshake.get());
        }
        return member.has(HostFact.Kind.OWN_CERTIFICATE)
                ? repairs.step(Action.INSTALL_CERTIFICATES, name, "")
                : readLog(member);
    }

    public Advice readLog(MemberEvidence member) {
        return readLogs(
                List.of(member.name()),
                "etcd is running on " + member.name()
                        + ", but is not taking part in the cluster; its log may show why");
    }

    /** @param names empty for the logs of all members */
    public Advice readLogs(List<String> names, String why) {
        return evidence.hosts()
                ? repairs.machines().readLogs(names, why)
                : repairs.step(Action.READ_LOGS_ON_HOST, names, why);
    }

    private static boolean isUnstarted(MemberEvidence member) {
        return member.state().filter(state -> state.role() == Role.UNSTARTED).isPresent();
    }

    /** It may if the list is out of date: another member answers although it is listed alike, or a quorum lacks known votes. */
    private boolean takesPart(MemberEvidence unstarted) {
        ClusterState state = evidence.state().orElseThrow();
        return state.hasStaleList()
                || (unstarted.votes() && evidence.quorum() && !state.votes().present());
    }

    private Advice silent(MemberEvidence member) {
        boolean unstarted = isUnstarted(member);
        if (unstarted && takesPart(member)) {
            return repairs.step(Action.DIAGNOSE_OVER_SSH, new AddedMembers(evidence).reachAll());
        }
        if (!unstarted && !evidence.hosts()) {
            return checkHosts();
        }
        List<String> name = List.of(member.name());

        return repairs.step(
                        Action.REMOVE_MEMBER,
                        name,
                        unstarted
                                ? "removes the member, which was added but never joined"
                                : "removes the member from the cluster")
                .onlyIf(forRemoval(member), name);
    }

    /** If it is known why the member has not joined, a plain start would not do. */
    private Precondition.Kind forRemoval(MemberEvidence member) {
        boolean explained = member.canNeverJoin()
                || member.state()
                        .flatMap(state -> new AddedMembers(evidence).factOf(state.member()))
                        .isPresent();
        return explained ? Precondition.Kind.MEMBER_UNWANTED : Precondition.Kind.MEMBER_GONE;
    }

    /** For a cluster whose hosts were not checked. */
    public Advice checkHosts() {
        return evidence.subject()
                .unknown()
                .map(unknown -> unknown.hosts().isEmpty()
                        ? repairs.step(Action.DIAGNOSE)
                        : repairs.step(Action.DIAGNOSE_OVER_SSH, unknown.reach()))
                .orElseGet(() -> repairs.step(Action.DIAGNOSE));
    }

    /** The repairs of all {@code broken} members: first those that only need a start, as the others may need their votes. */
    public List<Advice> steps(List<MemberEvidence> broken) {
        List<Advice> steps = new ArrayList<>();
        List<MemberEvidence> ordered = broken.stream()
                .sorted(Comparator.comparing(evidence::conditionOf))
                .toList();
        List<MemberEvidence> joining = ordered.stream().filter(this::joinsAgain).toList();
        List<MemberEvidence> blocking = joining.isEmpty()
                ? List.of()
                : ordered.stream().filter(this::neverJoined).toList();
        for (MemberEvidence member : ordered) {
            if (blocking.contains(member)) {
                continue;
            }
            if (joining.indexOf(member) == 0) {
                steps.addAll(correct(unreachable()));
                blocking.stream().map(this::removeUnstarted).forEach(steps::add);
                joining.stream()
                        .skip(1)
                        .filter(other -> other.listed() && other.votes())
                        .map(this::removeFirst)
                        .forEach(steps::add);
            }
            steps.addAll(of(member));
        }
        return steps;
    }

    /** etcd adds no member while one that serves is not connected to all others, and no guard counts a vote that it cannot see. */
    private List<MemberEvidence> unreachable() {
        return RosterRow.all(evidence)
                .filter(row -> switch (evidence.conditionOf(row.member())) {
                    case SERVES -> row.concernsPeers() && row.isMisplaced();
                    case UNSEEN -> row.isMisplaced();
                    default -> false;
                })
                .map(RosterRow::member)
                .toList();
    }

    /** Whether it was added with a peer URL that no member of the cluster file has, and takes no part. */
    private boolean neverJoined(MemberEvidence member) {
        return evidence.conditionOf(member) == MemberCondition.SILENT && isUnstarted(member) && !takesPart(member);
    }

    /** An entry that was meant for a known member only needs that member's URL. */
    private Advice removeUnstarted(MemberEvidence member) {
        Member entry = member.state().orElseThrow().member();
        Optional<RosterRow> meant =
                RosterRow.all(evidence).filter(row -> row.isMeantBy(entry)).findFirst();
        if (meant.isPresent()
                && evidence.members().stream().filter(this::neverJoined).count() == 1) {
            return repairs.step(
                    Action.UPDATE_PEER_URL,
                    List.of(member.name()),
                    Quoting.of(meant.get().peerUrl().orElseThrow().text()),
                    meant.get().member().name());
        }
        return repairs.step(
                        Action.REMOVE_MEMBER,
                        List.of(member.name()),
                        "removes the member that was added but never joined, because etcd adds no other member meanwhile")
                .onlyIf(forRemoval(member), List.of(member.name()));
    }

    private boolean joinsAgain(MemberEvidence member) {
        MemberCondition condition = evidence.conditionOf(member);
        return condition.needsData() || condition == MemberCondition.HOST_SILENT;
    }

    /** Older releases refuse to add a member while a voter is down, so none could be replaced. */
    private Advice removeFirst(MemberEvidence member) {
        return removeForNow(member, member.name(), "etcd refuses to add a member while " + member.name() + " is down");
    }

    /** Only if the data of {@code member} cannot come back. Its {@code entry} is given by name or by ID. */
    public Advice removeForNow(MemberEvidence member, String entry, String why) {
        return evidence.conditionOf(member) == MemberCondition.HOST_SILENT
                ? repairs.ifLost(removeForNow(entry, why), List.of(member.name()))
                : removeForNow(entry, why).onlyIf(Precondition.Kind.LOG_GONE, lackingLog(List.of(member)));
    }

    private Advice removeForNow(String member, String why) {
        return repairs.step(
                Action.REMOVE_MEMBER, List.of(member), why + "; the member's files are kept, and it joins again later");
    }

    /**
     * Advice to start the stopped members with the files that they have. Only if one of them cannot start with those is the cluster file
     * applied.
     */
    public Advice startStopped() {
        List<MemberEvidence> stopped = evidence.members(MemberCondition.STOPPED::equals);
        List<String> names = MemberEvidence.names(stopped);
        if (stopped.stream().anyMatch(evidence::needsNewFiles)) {
            return repairs.step(Action.START_MEMBERS, names, notLasting() + applying(stopped), "", only(stopped));
        }
        boolean failsOnOthers =
                evidence.members(MemberCondition::needsData).stream().anyMatch(MemberEvidence::listed);
        return repairs.step(
                Action.START_MEMBERS, names, notLasting(), START_ONLY, failsOnOthers ? RepairMembers.flags(names) : "");
    }

    /** Without a quorum. etcd's check at the start fails if any running member differs, so one member can keep the majority down. */
    public Advice startMajority() {
        List<String> refusing = evidence.names(member -> member.votes()
                && (!member.hasProcess() || member.keepsFailing())
                && member.known()
                        .filter(line -> line.repair() == KnownLogLine.Repair.REBUILD_MEMBER)
                        .isPresent());
        List<String> running = evidence.names(member -> member.hasProcess() && !refusing.contains(member.name()));
        if (running.isEmpty() || refusing.size() < evidence.votesAtBest().needed()) {
            return startStopped();
        }
        return repairs.step(
                Action.STOP_COPY,
                running,
                "Its data differs from that of the majority (%s), which refuses to start while it runs. "
                        .formatted(String.join(", ", refusing)));
    }

    /** Somebody may have changed the files on purpose. */
    private static String applying(List<MemberEvidence> stopped) {
        List<String> edited = MemberEvidence.names(
                stopped.stream().filter(MemberEvidence::misconfigured).toList());
        return edited.isEmpty()
                ? "; it first installs the etcd binary and the certificates that the cluster file asks for"
                : "; it first rewrites the configuration of %s from the cluster file, which undoes the changes made on the host (see cluster drift)"
                        .formatted(String.join(", ", edited));
    }

    /** Says if the start does not remove what has stopped a member. */
    private String notLasting() {
        return evidence.members(MemberCondition.STOPPED::equals).stream()
                .flatMap(member -> member.lastExit().stream())
                .flatMap(exit -> exit.recurrence().stream())
                .distinct()
                .map("; "::concat)
                .collect(Collectors.joining());
    }

    /** Their log may be on a disk that is not mounted. A repair would write a new log there, and the disk would hide it later. */
    public static List<String> lackingLog(List<MemberEvidence> members) {
        return MemberEvidence.names(
                members.stream().filter(MemberEvidence::lacksLog).toList());
    }

    /** What the log says to do, if the member exited by itself and the reason is known. */
    public Advice start(MemberEvidence member) {
        if (member.diskFull()) {
            return repairs.machines().freeSpace(List.of(member.name()), MachineAdvice.SpaceUse.START);
        }
        if (member.failedOnSetting()
                || member.has(HostFact.Kind.VERSION)
                || member.known().filter(KnownLogLine::reportsUsedPort).isPresent()) {
            return startStopped(); // which rewrites the setting, or follows the step that removes the obstacle
        }
        return member.known().map(line -> known(member.name(), line)).orElseGet(this::startStopped);
    }

    private Advice known(String member, KnownLogLine line) {
        Advice replace = repairs.step(Action.REPLACE_MEMBER, List.of(member), line.cause() + "; ");
        return switch (line.repair()) {
            case REPLACE_MEMBER -> replace;
            case REBUILD_MEMBER -> rebuild(member);
            case OTHER ->
                repairs.step(
                        Action.FOLLOW_LOG_REMEDY,
                        List.of(member),
                        line.remedyFor(member + evidence.subject().scope()));
        };
    }

    public Advice rebuild(String member) {
        return repairs.step(Action.REBUILD_MEMBER, List.of(member)).losing(Loss.of(Loss.Kind.OWN_WRITES));
    }

    /** For a member with a higher revision than the majority, whose rebuild is otherwise refused. */
    public Advice rebuildAhead(String member) {
        return repairs.step(Action.REBUILD_MEMBER, List.of(member), " --" + OwnWrites.FLAG)
                .losing(Loss.of(Loss.Kind.OWN_WRITES));
    }

    /** The alternatives for members that only the cluster file still lists, as after {@code member remove}. */
    public RepairOptions shrink(List<MemberEvidence> broken) {
        boolean possible = evidence.site()
                .runs()
                .cluster()
                .filter(cluster ->
                        MemberOwner.of(cluster).refusal("cluster shrink").isEmpty())
                .isPresent();
        return broken.stream()
                .filter(member -> possible && !isLeaving(member))
                .filter(member -> isStranger(member)
                        || (!member.listed() && evidence.subject().unknown().isEmpty()))
                .map(member -> List.of(member.name()))
                .map(name -> RepairOptions.of(
                        repairs.step(Action.SHRINK_CLUSTER, name).onlyIf(Precondition.Kind.MEMBER_UNWANTED, name)))
                .reduce(RepairOptions.NONE, RepairOptions::or);
    }

    public List<Advice> rebuildEach(List<String> members) {
        return members.stream().map(this::rebuild).toList();
    }

    /** A member is rebuilt only from members that all agree, so all but the first of {@code outvoted} leave before. */
    public List<Advice> rebuildOutvoted(List<String> outvoted) {
        Stream<Advice> removals = outvoted.stream()
                .skip(1)
                .map(name ->
                        removeForNow(name, "no member can be rebuilt while the data of " + name + " also differs"));
        return Stream.concat(removals, rebuildEach(outvoted).stream()).toList();
    }
}
