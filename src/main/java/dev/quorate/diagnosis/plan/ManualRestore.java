package dev.quorate.diagnosis.plan;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps by which an operator gives all members the data of one snapshot, with etcdutl. */
record ManualRestore(Repairs repairs, ClusterEvidence evidence) {

    /** The same for all members, whenever their commands were printed. Watchers notice the restore by the higher revision. */
    private static final long BUMP = 1_000_000_000L;

    private static final int TOKEN_DIGITS = 16;

    /**
     * How to restore.
     *
     * @param file its name where the members run
     * @param token differs from that of the old cluster, so that an old member cannot join the new one
     * @param version of etcd; empty if it is not known
     */
    private record Restore(String file, String token, Optional<EtcdVersion> version, boolean databaseCopy) {}

    RepairOptions nameSnapshot() {
        return RepairOptions.of(repairs.step(Action.NAME_SNAPSHOT)
                .losing(Loss.of(Loss.Kind.AFTER_SNAPSHOT))
                .onlyIf(Precondition.Kind.RESTORE_WANTED));
    }

    /** Uses the member list of the running cluster if there is one, else that in the snapshot. */
    RepairOptions from(RestorableSnapshot source) {
        VerifiedSnapshot snapshot = source.snapshot();
        Optional<ClusterState> running =
                evidence.state().filter(state -> state.split().isEmpty());
        List<Member> listed = running.map(ClusterState::listed).orElse(source.members());
        List<Member> members = RestorableSnapshot.voters(listed);
        if (members.isEmpty()) {
            return RepairOptions.NONE;
        }
        var restore = new Restore(
                "snapshot.db",
                token(snapshot.sha256().substring(0, TOKEN_DIGITS)),
                snapshot.version(),
                source.databaseCopy());
        List<Advice> steps = new ArrayList<>(List.of(repairs.step(
                Action.COPY_SNAPSHOT, names(members), snapshot.file().toString(), restore.file())));
        steps.addAll(steps(members, restore));
        SystemProcedures systems = systems(listed);
        return systems.ordered(
                systems.restore(source),
                steps,
                first -> first.losing(Loss.afterSnapshot(snapshot.revision(), snapshot.saved()))
                        .onlyIf(Precondition.Kind.RESTORE_WANTED));
    }

    /** Continues from the voting member that has applied most. */
    RepairOptions fromSurvivor() {
        ClusterState state = evidence.state().orElseThrow();
        List<String> silent = evidence.names(MemberCondition.SILENT);
        return state.members().stream()
                .filter(member -> member.votes() && member.status().isPresent())
                .max(Comparator.comparingLong(
                        member -> member.status().orElseThrow().raftAppliedIndex()))
                .map(best -> {
                    long revision = best.status().orElseThrow().header().revision();
                    Loss loss = new Loss(Loss.Kind.LATER_WRITES, revision, Optional.empty());
                    return from(
                            best.name(),
                            best.endpoint().orElseThrow(),
                            state.clusterId(),
                            state.listed(),
                            first -> first.losing(loss).onlyIf(Precondition.Kind.DATA_UNUSABLE, silent));
                })
                .orElse(nameSnapshot());
    }

    /** What {@code recover force-new-cluster --from} would do. */
    RepairOptions insteadOf(Advice force) {
        for (EndpointEvidence at : evidence.client().endpoints()) {
            Optional<Identity> holder =
                    at.cluster().filter(found -> force.members().contains(found.member()) && !found.learner());
            if (holder.isPresent()) {
                return from(
                        holder.get().member(),
                        at.endpoint(),
                        holder.get().clusterId(),
                        holder.get().listed(),
                        first -> first.losing(force.loss()).onlyIfAlso(force));
            }
        }
        return RepairOptions.NONE;
    }

    private RepairOptions from(
            String name, Endpoint endpoint, long clusterId, List<Member> listed, UnaryOperator<Advice> guard) {
        List<Member> members = RestorableSnapshot.voters(listed);
        Optional<Member> survivor =
                members.stream().filter(member -> member.name().equals(name)).findFirst();
        if (survivor.isEmpty()) {
            return RepairOptions.NONE;
        }
        String id = Long.toHexString(clusterId);
        Optional<EtcdVersion> version = evidence.state()
                .flatMap(state -> state.versions().keySet().stream().findFirst());
        var restore = new Restore("survivor-" + id + ".db", token(id), version, false);
        String tls =
                evidence.subject().unknown().map(UnknownCluster::certificates).orElse("");
        List<Advice> steps = new ArrayList<>(List.of(
                repairs.step(Action.SAVE_FROM_MEMBER, List.of(name), restore.file(), Quoting.of(endpoint.text()), tls),
                repairs.step(Action.DISTRIBUTE_SNAPSHOT, names(members), restore.file())));
        steps.addAll(steps(members, restore));
        SystemProcedures systems = systems(listed);
        return systems.ordered(systems.continuation(survivor.get()), steps, guard);
    }

    private List<Advice> steps(List<Member> members, Restore restore) {
        List<Advice> steps = new ArrayList<>(List.of(repairs.step(Action.CLEAR_DATA, names(members))));
        List<Member> restored =
                members.stream().map(member -> reachable(member, members)).toList();
        for (Member member : restored) {
            String moved = members.contains(member)
                    ? ""
                    : "; the other members cannot reach its loopback peer URL, so also change its listen-peer-urls to "
                            + String.join(",", member.peerUrls());
            steps.add(repairs.step(
                    Action.RESTORE_MEMBER,
                    List.of(member.name()),
                    command(member, restored, restore),
                    remark(restore) + newDirectory(restore) + moved));
        }
        steps.add(repairs.step(Action.START_RESTORED, names(members)));
        return steps;
    }

    /** etcd's user usually cannot create its own data directory. */
    private static String newDirectory(Restore restore) {
        return restore.version().filter(version -> version.minor() < 5).isPresent()
                ? "; etcdctl 3.4 refuses a directory that exists, so add /new to ETCD_DATA_DIR, and afterwards move new/member up into the data directory"
                : "";
    }

    /** A loopback peer URL gets the address of the member's host, unless all members have one. etcdutl refuses the placeholder. */
    private Member reachable(Member member, List<Member> members) {
        if (!hasLocalPeerUrls(member) || members.stream().allMatch(ManualRestore::hasLocalPeerUrls)) {
            return member;
        }
        String host = Stream.concat(
                        answeredAt(member), member.clientUrls().stream().map(Endpoint::new))
                .filter(url -> url.fault().isEmpty() && !LoopbackRule.isLocal(url))
                .map(url -> url.authority().replaceFirst(":\\d+$", ""))
                .findFirst()
                .orElse("ADDRESS OF " + member.name());
        List<String> urls = member.peerUrls().stream()
                .map(Endpoint::new)
                .map(url -> "%s://%s:%d".formatted(url.secure() ? "https" : "http", host, url.port()))
                .distinct()
                .toList();
        return new Member(member.id(), member.name(), urls, member.clientUrls(), member.learner());
    }

    private static boolean hasLocalPeerUrls(Member member) {
        return member.peerUrls().stream().map(Endpoint::new).allMatch(LoopbackRule::isLocal);
    }

    private Stream<Endpoint> answeredAt(Member member) {
        return Stream.concat(
                evidence.state().stream()
                        .flatMap(state -> state.members().stream())
                        .filter(each -> each.member().id() == member.id())
                        .flatMap(each -> each.endpoint().stream()),
                evidence.client().endpoints().stream()
                        .filter(at -> at.cluster()
                                .filter(found -> found.member().equals(member.name()))
                                .isPresent())
                        .map(EndpointEvidence::endpoint));
    }

    /** The cluster does not report its directories. The shell refuses the command without the first; an empty wal-dir means none. */
    private static String command(Member member, List<Member> members, Restore restore) {
        boolean etcdctl = restore.version().map(RestoreTool::nameIn).equals(Optional.of("etcdctl"));
        List<String> words = new ArrayList<>(etcdctl ? List.of("env", "ETCDCTL_API=3", "etcdctl") : List.of("etcdutl"));
        words.addAll(List.of(
                "snapshot",
                "restore",
                restore.file(),
                "--name=" + member.name(),
                "--initial-cluster=" + UnmanagedMember.of(member.name(), member).initialCluster(members),
                "--initial-advertise-peer-urls=" + String.join(",", member.peerUrls()),
                "--initial-cluster-token=" + restore.token()));
        if (restore.databaseCopy()) {
            words.add("--skip-hash-check");
        }
        if (restore.version().map(RestoreTool::bumps).orElse(true) || isMinorOnly(restore)) {
            words.addAll(List.of("--bump-revision=" + BUMP, "--mark-compacted"));
        }
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "))
                + " --data-dir=\"${ETCD_DATA_DIR:?}\" --wal-dir=\"$ETCD_WAL_DIR\"";
    }

    /** A snapshot has only the minor version. Nearly all releases of 3.5 can raise the revision. */
    private static boolean isMinorOnly(Restore restore) {
        return restore.version().equals(Optional.of(new EtcdVersion(3, 5, 0)));
    }

    private static String remark(Restore restore) {
        return isMinorOnly(restore) ? " (requires etcdutl 3.5.10 or newer)" : "";
    }

    private static String token(String id) {
        return "restored-" + id;
    }

    /** k3s and Talos are recognized by the names that their members really have. */
    private SystemProcedures systems(List<Member> listed) {
        return new SystemProcedures(
                repairs,
                RestorableSnapshot.voters(
                        listed.stream().filter(Member::started).toList()));
    }

    private static List<String> names(List<Member> members) {
        return members.stream().map(Member::name).toList();
    }
}
