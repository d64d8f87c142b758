package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberAliases;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.LastWrite;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.load.ClientPaths;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the endpoints say, together and each for itself. */
record EndpointAnswers(
        Optional<ProbeResult> together,
        List<EndpointEvidence> each,
        ServingEvidence serving,
        List<PathTrial> paths,
        List<MemberReadings> readings,
        Instant asked) {

    /** @param answered gets the state of the cluster as soon as it is known, before the metrics are read */
    static EndpointAnswers of(AssessedCluster assessed, Depth depth, Clock clock, Consumer<ClusterState> answered)
            throws InterruptedException {
        Instant start = clock.instant();
        if (assessed.client().isEmpty()) {
            return withoutReadings(Optional.empty(), List.of(), start);
        }
        EtcdClient client = assessed.client().get();
        EtcdSettings.Timeouts timeouts = assessed.settings().timeouts();
        Optional<ClusterSpec> spec = assessed.known().map(KnownCluster::spec);
        try (var each = Pending.of(
                true,
                () -> each(client, timeouts, clock).stream()
                        .map(answer -> spec.map(answer::namedAsIn).orElse(answer))
                        .toList())) {
            ProbeResult together = new MemberAliases(spec).addTo(ClusterProbe.forDiagnosis(client, timeouts));
            if (!(together instanceof ClusterState state) || state.refusal().isPresent()) {
                return withoutReadings(Optional.of(together), each.get(), start);
            }
            answered.accept(state);
            if (depth.hosts() && assessed.revisionDirectory(state).isPresent()) {
                new LastWrite(assessed.revisionDirectory().orElseThrow()).update(client, state);
            }
            try (var paths = Pending.of(true, new ClientPaths(client, assessed.settings(), state)::tryAll);
                    // Traffic is measured only if all serve, and must not include our own requests.
                    var read = Pending.of(
                            !state.allServe() && !depth.routine(),
                            new MemberProbe(client, timeouts, state, depth)::read)) {
                ServingEvidence serving =
                        state.quorum() ? ServingEvidence.of(client, assessed.settings(), state) : ServingEvidence.NONE;
                MemberProbe.Result members = read.get();
                return new EndpointAnswers(
                        Optional.of(together),
                        each.get(),
                        serving.with(members.traffic()),
                        paths.get(),
                        members.readings(),
                        start);
            }
        }
    }

    private static EndpointAnswers withoutReadings(
            Optional<ProbeResult> together, List<EndpointEvidence> each, Instant asked) {
        return new EndpointAnswers(together, each, ServingEvidence.NONE, List.of(), List.of(), asked);
    }

    /** Endpoints that are slow but accept connections are asked again, because one of them may be another cluster's. */
    private static List<EndpointEvidence> each(EtcdClient client, EtcdSettings.Timeouts timeouts, Clock clock)
            throws InterruptedException {
        Function<Endpoint, EndpointEvidence> call = endpoint -> EndpointEvidence.of(client, endpoint, clock.instant());
        List<Reply<EndpointEvidence>> replies = EndpointQuery.ask(client.endpoints(), timeouts.dial(), call);
        List<Endpoint> slow = EndpointQuery.slowButListening(client, replies);
        List<Reply<EndpointEvidence>> later = EndpointQuery.ask(slow, timeouts.command(), call);
        return Stream.concat(replies.stream(), later.stream())
                .flatMap(reply -> reply.value().stream())
                .toList();
    }

    /** @param layouts the members whose hosts answer */
    LoadEvidence load(AssessedCluster assessed, List<NodeLayout> layouts, SettingComparison settings, Clock clock)
            throws InterruptedException {
        if (assessed.client().isEmpty()
                || together.flatMap(ProbeResult::refusal).isPresent()) {
            return LoadEvidence.NONE;
        }
        return new LoadProbe(assessed.client().get(), assessed.settings(), layouts, clock)
                .of(
                        state(),
                        paths,
                        serving.traffic(),
                        settings.members().stream()
                                .flatMap(member -> member.faults().stream())
                                .anyMatch(fault -> fault.kind() == HostFact.Kind.WAITS_FOR_CPU));
    }

    Optional<ClusterState> state() {
        return together.filter(ClusterState.class::isInstance).map(ClusterState.class::cast);
    }

    /** One that completes no write counts as lost: the files of its members may show why. */
    boolean quorum() {
        return state().filter(found -> found.quorum() && !found.writesHang()).isPresent();
    }

    Optional<Failure> silence() {
        return together.flatMap(ClientEvidence::silenceOf);
    }

    /** The entry of the member list that has this name. An answer that a copy has given in its place is left out. */
    Optional<MemberState> member(String name) {
        return state().flatMap(state -> state.members().stream()
                .filter(member -> member.member().joined() && member.name().equals(name))
                .findFirst()
                .map(member -> state.isOverwritten(member) ? member.withoutAnswerAtClientUrls() : member));
    }

    /** Whether this member may be serving others, although it does not answer this machine. */
    boolean hides(String name) {
        return state().map(seen -> member(name).filter(seen::hides).isPresent()).orElse(true);
    }
}
