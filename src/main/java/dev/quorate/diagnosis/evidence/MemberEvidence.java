package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.store.Integrity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * Everything known about one member.
 *
 * @param state how the cluster sees it; empty if no member answers, or the cluster does not know it
 * @param listed whether it is in the member list; true as well if there is no member list
 * @param host empty if its host does not answer, or is not known
 * @param problem why its host does not answer, or why its files cannot be read; empty if all is well, or the host is not known
 * @param findings empty if it serves with a quorum, its host does not answer, or its files cannot be read
 */
public record MemberEvidence(
        String name,
        Optional<MemberState> state,
        boolean listed,
        Optional<HostEvidence> host,
        String problem,
        Optional<MemberFindings> findings) {

    /** @param clusterId of the cluster; empty if not known */
    public MemberCondition condition(Optional<Long> clusterId) {
        if (state.filter(MemberState::healthy).isPresent()) {
            return MemberCondition.SERVES;
        }
        if (ProbeResult.refusalAmong(state.flatMap(MemberState::failure).stream())
                .isPresent()) {
            return MemberCondition.REFUSES;
        }
        if (findings.isPresent()) {
            return found(findings.get(), clusterId);
        }
        if (isUnread(Refusal.NO_VOLUME)) {
            return MemberCondition.EMPTY;
        }
        if (answers()) {
            return MemberCondition.NO_LEADER;
        }
        if (unread().isPresent()) {
            return isUnread(Refusal.VOLUME_IN_USE) ? MemberCondition.RUNS : MemberCondition.NOT_INSPECTED;
        }
        if (host.isPresent()) {
            return MemberCondition.UNREADABLE;
        }
        return problem.isEmpty() ? MemberCondition.SILENT : MemberCondition.HOST_SILENT;
    }

    private MemberCondition found(MemberFindings files, Optional<Long> clusterId) {
        if (files.data().isEmpty()) {
            return MemberCondition.EMPTY;
        }
        DataDirectory data = files.data().get();
        if (!data.startable()) {
            return MemberCondition.DAMAGED;
        }
        if (clusterId.filter(id -> id != data.clusterId()).isPresent()) {
            return MemberCondition.FOREIGN;
        }
        if (!listed) {
            return MemberCondition.NOT_LISTED;
        }

        if (answers()) {
            return MemberCondition.NO_LEADER;
        }
        return hasProcess() ? MemberCondition.RUNS : MemberCondition.STOPPED;
    }

    /** See {@link HostEvidence#unread}. */
    public Optional<Failure> unread() {
        return host.flatMap(HostEvidence::unread);
    }

    public boolean isUnread(Refusal reason) {
        return unread().filter(why -> why.refusal() == reason).isPresent();
    }

    public boolean hasProcess() {
        return is(State.RUNNING);
    }

    public boolean is(State service) {
        return host.filter(found -> found.service() == service).isPresent();
    }

    boolean answers() {
        return state.flatMap(MemberState::status).isPresent();
    }

    /** Why this machine cannot complete a TLS handshake with it, if that is the reason for its silence. */
    public Optional<Failure> failedHandshake() {
        return state.flatMap(MemberState::failure).filter(failure -> failure.refusal() == Refusal.TLS_FAILED);
    }

    /** Whether it is a voting member, as far as is known. */
    public boolean votes() {
        return state.map(MemberState::votes)
                .orElseGet(() -> data().filter(DataDirectory::isLearner).isEmpty());
    }

    public Optional<DataDirectory> data() {
        return findings.flatMap(MemberFindings::data);
    }

    public boolean hasUsableData() {
        return data().filter(DataDirectory::startable).isPresent();
    }

    /** See {@link MemberFindings#reason}. */
    public String lastError() {
        return findings.map(MemberFindings::reason).orElse("");
    }

    public Optional<ProcessExit> lastExit() {
        return findings.flatMap(found -> found.installation().lastExit());
    }

    /** The version of etcd that it would start. */
    public Optional<EtcdVersion> program() {
        return findings.flatMap(found -> found.installation().version());
    }

    /** What its last log line means. Empty if that line reports a fault that was checked now and is gone. */
    public Optional<KnownLogLine> known() {
        return lastLine().filter(line -> !isGone(line));
    }

    /** Whether it stopped on a full disk that has room again. */
    public boolean diskWasFull() {
        return lastLine()
                .filter(KnownLogLine::reportsFullDisk)
                .filter(this::isGone)
                .isPresent();
    }

    private Optional<KnownLogLine> lastLine() {
        return findings.flatMap(found -> KnownLogLine.in(found.reason()));
    }

    private boolean isGone(KnownLogLine line) {
        if (line.reportsFullDisk()) {
            return obstacles().isEmpty() && host.filter(HostEvidence::knowsFree).isPresent() && !diskFull();
        }
        return line.reportsUsedPort() && !has(HostFact.Kind.PORT);
    }

    /** Whether its configuration or unit is not as the cluster file wants it. */
    public boolean misconfigured() {
        return findings.filter(found -> !found.differences().isEmpty()).isPresent();
    }

    /** Whether etcd has rejected a setting that writing the configuration from the cluster file would not change. */
    public boolean rejectsSetting() {
        return !misconfigured() && failedOnSetting();
    }

    /** Whether its last start has failed because of a setting. */
    public boolean failedOnSetting() {
        return settingRemedy().isPresent() || LogReason.isRefusedSetting(lastError());
    }

    /** How to correct that setting, if its error is a known one. */
    public Optional<String> settingRemedy() {
        return lastLine()
                .filter(line -> line.kind() == KnownLogLine.Kind.SETTING)
                .map(KnownLogLine::remedy);
    }

    /** Whether it is restarted automatically, and has exited with an error again. */
    public boolean keepsFailing() {
        boolean logged = !diskWasFull() && !lastError().isEmpty();
        return lastExit()
                .filter(exit -> exit.retrying() && (exit.isBeforeProgram() || (logged && exit.restarts() > 0)))
                .isPresent();
    }

    /** How often it has been restarted automatically, if that goes on and it has again exited by itself. */
    public int failedRestarts() {
        return lastExit()
                .filter(exit -> exit.retrying() && exit.kind() == ProcessExit.Kind.STATUS && !exit.isBeforeProgram())
                .map(ProcessExit::restarts)
                .orElse(0);
    }

    /** How often it has been restarted automatically since a person started it. */
    public int restarts() {
        return lastExit().map(ProcessExit::restarts).orElse(0);
    }

    /** Whether it had no process, but got another one before the reason for its exit was read. */
    public boolean wasRestartedMeanwhile() {
        return !hasProcess()
                && restarts() > 0
                && lastExit()
                        .filter(exit -> exit.kind() == ProcessExit.Kind.UNKNOWN
                                || (exit.kind() == ProcessExit.Kind.STATUS
                                        && exit.retrying()
                                        && !exit.isBeforeProgram()
                                        && lastError().isEmpty()))
                        .isPresent();
    }

    /** Whether it was added with a peer URL at which no etcd can be started. */
    public boolean canNeverJoin() {
        return state.map(MemberState::member)
                .filter(entry -> !entry.joined())
                .flatMap(Member::peerUrlFault)
                .isPresent();
    }

    public boolean hasDataOf(Member entry, ClusterState cluster) {
        return data().filter(data -> data.isOf(cluster.clusterId(), entry)).isPresent();
    }

    public boolean hasCopiedData() {
        return has(HostFact.Kind.COPIED_DATA);
    }

    /** The member whose data and ID it has a copy of. The two have one vote between them. */
    public Optional<MemberEvidence> originalAmong(List<MemberEvidence> members) {
        return members.stream()
                .filter(other -> hasCopiedData()
                        && !other.hasCopiedData()
                        && other.data()
                                .filter(DataDirectory::startable)
                                .map(DataDirectory::memberId)
                                .equals(data().map(DataDirectory::memberId)))
                .findFirst();
    }

    public boolean has(HostFact.Kind kind) {
        return findings.filter(found -> found.installation().has(kind)).isPresent();
    }

    public MemberEvidence with(DataDirectory data) {
        return new MemberEvidence(name, state, listed, host, problem, findings.map(found -> found.with(data)));
    }

    public static List<String> names(List<MemberEvidence> members) {
        return members.stream().map(MemberEvidence::name).toList();
    }

    /** A member of which only the answer of its endpoint is known. */
    public static MemberEvidence withoutHost(MemberState state) {
        return new MemberEvidence(state.name(), Optional.of(state), true, Optional.empty(), "", Optional.empty());
    }

    /** What keeps it from starting, as far as its host was checked. */
    public List<HostFact> obstacles() {
        return findings.map(found -> found.installation().obstacles()).orElse(List.of());
    }

    /** What other systems have to do with it. */
    public ExternalManagement management() {
        return findings.map(MemberFindings::management).orElse(ExternalManagement.OWN);
    }

    /** The version of etcd that it runs, or else would start. */
    public Optional<String> version() {
        return state.flatMap(MemberState::status)
                .map(EndpointStatus::version)
                .or(() -> program().map(String::valueOf));
    }

    /** Whether it has a database, but no file of its write-ahead log. */
    public boolean lacksLog() {
        return data().filter(data -> !data.log().exists()).isPresent();
    }

    public boolean diskFull() {
        return host.filter(HostEvidence::diskFull).isPresent();
    }

    /** Whether its database is damaged. A member whose log is destroyed too has lost its files, and not some pages. */
    public boolean mayBeSalvaged() {
        return data().filter(data -> data.integrity() instanceof Integrity.Damaged && data.lastIndex() > 0)
                .isPresent();
    }

    /** Whether it has a process, or will get one by itself. */
    public boolean runsOrRestarts() {
        return hasProcess() || lastExit().filter(ProcessExit::retrying).isPresent();
    }
}
