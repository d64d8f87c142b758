package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.feature.rescue.recover.plan.CombinedData;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Everything known about one member.
 *
 * @param state how the cluster sees it; empty if no member answers, or the cluster does not know it
 * @param listed whether it is in the member list; true as well if there is no member list
 * @param host empty if its host does not answer, or is not known
 * @param trouble why its host does not answer, or why its files cannot be read; empty if all is well, or the host is not known
 * @param findings empty if it serves with a quorum, its host does not answer, or its files cannot be read
 */
record MemberEvidence(
        String name,
        Optional<MemberState> state,
        boolean listed,
        Optional<HostEvidence> host,
        String trouble,
        Optional<MemberFindings> findings) {

    /** @param clusterId of the cluster; empty if not known */
    MemberCondition condition(Optional<Long> clusterId) {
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
        if (answers()) {
            return MemberCondition.NO_LEADER;
        }
        if (host.isPresent()) {
            return MemberCondition.UNREADABLE;
        }
        return trouble.isEmpty() ? MemberCondition.SILENT : MemberCondition.HOST_SILENT;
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
        boolean runs = host.filter(found -> found.service() == State.RUNNING).isPresent();
        if (answers()) {
            return MemberCondition.NO_LEADER;
        }
        return runs ? MemberCondition.RUNS : MemberCondition.STOPPED;
    }

    private boolean answers() {
        return state.flatMap(MemberState::status).isPresent();
    }

    /** Whether it is a voting member, as far as is known. */
    boolean votes() {
        return state.map(MemberState::votes)
                .orElseGet(() -> data().filter(DataDirectory::isLearner).isEmpty());
    }

    Optional<DataDirectory> data() {
        return findings.flatMap(MemberFindings::data);
    }

    /** What is known of the reason why its process ended. */
    Optional<KnownLogLine> known() {
        return findings.flatMap(found -> KnownLogLine.in(found.reason()));
    }

    /** Whether its configuration or unit is not as the cluster file wants it. */
    boolean misconfigured() {
        return findings.filter(found -> !found.differences().isEmpty()).isPresent();
    }

    /** Each of {@code members} with the database on which its log keeps most. */
    static List<MemberEvidence> combined(List<MemberEvidence> members, ClusterHome home) throws InterruptedException {
        Map<String, DataDirectory> all = new HashMap<>();
        members.forEach(member -> member.data().ifPresent(data -> all.put(member.name(), data)));
        var combined = new CombinedData(all, CombinedData.snapshotsOf(home));
        List<MemberEvidence> best = new ArrayList<>();
        for (MemberEvidence member : members) {
            best.add(
                    member.data().isEmpty()
                            ? member
                            : member.with(combined.bestFor(member.data().get())));
        }
        return best;
    }

    private MemberEvidence with(DataDirectory data) {
        return new MemberEvidence(name, state, listed, host, trouble, findings.map(found -> found.with(data)));
    }

    static String names(List<MemberEvidence> members) {
        return members.stream().map(MemberEvidence::name).collect(Collectors.joining(", "));
    }

    /** The version of etcd that it runs, or else would start. */
    Optional<String> version() {
        return state.flatMap(MemberState::status)
                .map(EndpointStatus::version)
                .or(() -> findings.flatMap(found -> found.installation().version())
                        .map(String::valueOf));
    }

    /** Whether it has a database, but no file of its write-ahead log. */
    boolean lacksLog() {
        return data().filter(data -> !data.log().exists()).isPresent();
    }

    boolean diskFull() {
        return host.filter(HostEvidence::diskFull).isPresent();
    }
}
