package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What to do about one member while the others have a quorum. */
record MemberAdvice(ClusterEvidence evidence) {

    private static final String COPIED = "copies the data of the others; " + Advice.NOTHING_LOST;

    /** How {@link KnownLogLine#remedy} says that the member has to be replaced. */
    private static final String REPLACE = "member replace NAME";

    private static final String REBUILD = "recover member NAME";

    Advice of(MemberEvidence member, MemberCondition condition) {
        String name = member.name();
        return switch (condition) {
            case SERVES, REFUSES, UNSEEN, STOPPED -> start(member);
            case NO_LEADER, RUNS ->
                member.misconfigured()
                        ? new Advice(
                                up(),
                                "writes the files of " + name + " as the cluster file says and restarts it; "
                                        + Advice.NOTHING_LOST)
                        : new Advice(
                                evidence.hosts() ? "host logs --explain --hosts " + name + evidence.context() : "",
                                "the process of " + name + " runs, but does not take part: etcd's log says why");
            case DAMAGED, FOREIGN, NOT_LISTED ->
                mountLog(List.of(member))
                        .map(mount -> new Advice(
                                "",
                                mount.effect() + ". If the log is gone, run "
                                        + rebuild(name).command()))
                        .orElseGet(() -> rebuild(name));
            case EMPTY -> new Advice(replace(name), COPIED);
            case UNREADABLE -> new Advice("", "make the files of " + name + " readable, then run recover again");
            case HOST_SILENT ->
                new Advice(
                        replace(name) + " --host ADDRESS",
                        "only if the host of " + name + " is gone for good; else start it again; "
                                + Advice.NOTHING_LOST);
            case SILENT ->
                member.state().filter(state -> state.role() == Role.UNSTARTED).isPresent()
                        ? new Advice(
                                "member remove " + name + evidence.context(),
                                "it was added and has never started; if you still want it, start it instead; "
                                        + Advice.NOTHING_LOST)
                        : silent(name);
        };
    }

    private Advice silent(String name) {
        return evidence.unknown().isPresent() && !evidence.hosts()
                ? evidence.unknown().get().checkHosts()
                : new Advice(
                        "",
                        "start etcd on the host of %s; only if that is gone for good, run member remove %s"
                                .formatted(name, name + evidence.context()));
    }

    /** The repairs of all {@code broken} members: first those that only need a start, as the others may need their votes. */
    List<Advice> steps(List<MemberEvidence> broken) {
        List<Advice> steps = new ArrayList<>();
        List<MemberEvidence> ordered = broken.stream()
                .sorted(Comparator.comparing(evidence::conditionOf))
                .toList();
        List<MemberEvidence> joining = ordered.stream().filter(this::joinsAgain).toList();
        for (MemberEvidence member : ordered) {
            if (joining.indexOf(member) == 0) {
                joining.stream()
                        .skip(1)
                        .filter(this::isListedVoter)
                        .map(this::removeFirst)
                        .forEach(steps::add);
            }
            steps.add(of(member, evidence.conditionOf(member)));
        }
        return Advice.inOrder(steps);
    }

    private boolean joinsAgain(MemberEvidence member) {
        MemberCondition condition = evidence.conditionOf(member);
        return condition.needsData() || condition == MemberCondition.HOST_SILENT;
    }

    private boolean isListedVoter(MemberEvidence member) {
        return member.listed() && member.votes();
    }

    /** Older releases refuse to add a member while a voter is down, so none could be replaced. */
    private Advice removeFirst(MemberEvidence member) {
        boolean mayStart = member.lacksLog() || evidence.conditionOf(member) == MemberCondition.HOST_SILENT;
        String condition = mayStart ? "only if it cannot be started again: " : "";
        return removeForNow(member.name(), condition + "etcd adds no member while " + member.name() + " is down");
    }

    private Advice removeForNow(String member, String why) {
        return new Advice(
                "member remove " + Quoting.of(member) + evidence.context(),
                why + "; its files stay, and it joins again later; " + Advice.NOTHING_LOST);
    }

    /** Advice to start the stopped members. It says so if {@code cluster up} will fail for others. */
    Advice startStopped() {
        List<MemberEvidence> others =
                evidence.members(condition -> condition.needsData() || condition == MemberCondition.HOST_SILENT);
        String rest = others.isEmpty() ? "" : ", and ends with an error about " + MemberEvidence.names(others);
        return new Advice(up(), "starts what is stopped" + rest + "; " + Advice.NOTHING_LOST);
    }

    /** A repair would write a new log to the mount point, and the disk would hide it later. */
    Optional<Advice> mountLog(List<MemberEvidence> members) {
        List<MemberEvidence> lacking =
                members.stream().filter(MemberEvidence::lacksLog).toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(new Advice(
                        "",
                        "check whether the disk with the write-ahead log of %s is mounted; if not, mount it, then run %s; %s"
                                .formatted(MemberEvidence.names(lacking), up(), Advice.NOTHING_LOST)));
    }

    /** What the log says to do, if the member ended by itself and its last words are known. */
    Advice start(MemberEvidence member) {
        if (member.diskFull()) {
            return new Advice(
                    "", "make room on the host of %s, then %s; %s".formatted(member.name(), up(), Advice.NOTHING_LOST));
        }
        return member.known()
                .map(line -> known(member.name(), line))
                .or(() -> repairOwner(member))
                .orElseGet(this::startStopped);
    }

    /** Empty unless {@code member} is down and has data that another user owns. */
    Optional<Advice> repairOwner(MemberEvidence member) {
        return member.findings()
                .flatMap(found -> found.installation().ownerRepair())
                .map(chown -> new Advice(
                        "host exec --hosts %s --sudo %s%s"
                                .formatted(member.name(), Quoting.of(chown.line()), evidence.context()),
                        "another user owns data of %s; %s; then run recover again"
                                .formatted(member.name(), Advice.NOTHING_LOST)));
    }

    /** The other remedies are sentences. The cause is among the reasons already. */
    private Advice known(String member, KnownLogLine line) {
        return switch (line.remedy()) {
            case REPLACE -> new Advice(replace(member), line.cause() + "; " + COPIED);
            case REBUILD -> rebuild(member);
            default -> new Advice("", line.remedy().replace(REPLACE, replace(member)));
        };
    }

    String up() {
        return "cluster up" + evidence.scope();
    }

    String replace(String member) {
        return "member replace " + member + evidence.scope();
    }

    Advice rebuild(String member) {
        return onHosts(
                "recover member " + Quoting.of(member) + evidence.scope(),
                "copies the data of the majority; writes that only " + member
                        + " has are lost to the cluster, and moved aside on its host");
    }

    /** A member is rebuilt only from members that all agree, so all but the first of {@code outvoted} leave before. */
    List<Advice> rebuildAll(List<String> outvoted) {
        Stream<Advice> removals = outvoted.stream()
                .skip(1)
                .map(name -> removeForNow(name, "no member can be rebuilt while the data of " + name + " differs too"));
        return Stream.concat(removals, outvoted.stream().map(this::rebuild)).toList();
    }

    /** Advice to run a command that needs a cluster file; if only endpoints are known, advice to create it. */
    Advice onHosts(String command, String effect) {
        Advice repair = new Advice(command, effect);
        return evidence.unknown()
                .filter(_ -> !evidence.hosts())
                .map(unknown -> unknown.adoptFor(repair))
                .orElse(repair);
    }
}
