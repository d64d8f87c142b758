package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import dev.quorate.session.health.SizeLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Finds out how full the databases of the session's cluster are, and what fills them. */
record SpaceSurvey(Sessions sessions, Connections connections, SizeLog sizes) {

    private static final int LEASES_CHECKED = 500;

    /** @throws OperatorException if no member reports its status */
    ClusterState state() throws InterruptedException {
        ProbeTimeouts time = ProbeTimeouts.within(sessions.current().etcd().timeouts());
        ProbeResult probed = ClusterProbe.probe(connections.client(), time);
        if (probed instanceof ClusterState state
                && state.members().stream().anyMatch(member -> member.status().isPresent())) {
            sizes.add(state);
            return state;
        }
        throw new OperatorException(probed.refusal().orElseGet(() -> reason(probed)));
    }

    private static Failure reason(ProbeResult probed) {
        Optional<Failure> first = switch (probed) {
            case ClusterState state ->
                state.members().stream()
                        .flatMap(member -> member.failure().stream())
                        .findFirst();
            case ProbeResult.Nothing nothing ->
                nothing.replies().stream()
                        .flatMap(reply -> reply.failure().stream())
                        .findFirst();
        };
        return first.orElseGet(() -> Failure.of(ExitCode.BAD_CONNECTION, "no member reported the size of its database")
                .withHint("run 'status' to see the response of each endpoint"));
    }

    /** The quotas in bytes of the members that report them, by endpoint. */
    Map<Endpoint, Long> quotas(ClusterState state) throws InterruptedException {
        Timeouts timeouts = sessions.current().etcd().timeouts();
        return MemberQuotas.of(connections.client(), state, timeouts.dial());
    }

    List<MemberSpace> members(ClusterState state) throws InterruptedException {
        Map<Endpoint, Long> quotas = quotas(state);
        return state.members().stream()
                .flatMap(member -> MemberSpace.of(member, quotas).stream())
                .toList();
    }

    SpaceReport report() throws InterruptedException {
        ClusterState state = state();
        List<String> silent = state.members().stream()
                .filter(member -> member.status().isEmpty())
                .map(MemberState::name)
                .toList();
        List<MemberSpace> members = members(state);
        Optional<LeaseCount> leases = permitted(client -> LeaseCount.of(client, LEASES_CHECKED));
        LongPredicate hasMuchHistory =
                stored -> SpaceReport.historyBytes(members, leases, stored).isPresent();
        KeySample keys =
                permitted(client -> KeySample.of(client.keys(), hasMuchHistory)).orElse(KeySample.NONE);
        return new SpaceReport(state, members, silent, keys, leases, Growth.of(sizes.upTo(state)));
    }

    /** Asks the cluster; empty if that fails, for example because the user may not read all keys or there is no quorum. */
    private <T> Optional<T> permitted(ParallelWork.Work<EtcdClient, T> question) throws InterruptedException {
        try {
            return Optional.of(question.on(connections.client()));
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }
}
