package dev.quorate.diagnosis.load;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.GatewayAnswer;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.FairStopwatch;
import dev.quorate.diagnosis.result.Observation.Answer;
import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tries what clients do: a login and, at each voting member, a read, a watch and the JSON gateway. It changes no key. */
public record ClientPaths(EtcdClient client, EtcdSettings settings, ClusterState state) {

    /** None without a quorum, or if writes hang, because the diagnosis then knows already that clients fail. */
    public List<PathTrial> tryAll() throws InterruptedException {
        List<MemberState> serving = state.members().stream()
                .filter(member -> member.healthy() && member.votes())
                .toList();
        if (!state.quorum() || state.writesHang() || serving.isEmpty()) {
            return List.of();
        }
        try (var login = Pending.of(true, () -> login(serving.getFirst()))) {
            List<List<PathTrial>> each = new ParallelWork(serving.size()).all(serving, this::at);
            return Stream.concat(login.get().stream(), each.stream().flatMap(List::stream))
                    .toList();
        }
    }

    /** A first try also pays for loading classes and for connecting, so a path is slow or fails only if a second try confirms that. */
    public List<PathTrial> confirm(List<PathTrial> first) throws InterruptedException {
        if (first.stream().noneMatch(path -> path.slow() || path.observation().preventsHealthy())) {
            return first;
        }
        List<PathTrial> kept = new ArrayList<>();
        for (PathTrial again : tryAll()) {
            kept.add(first.stream()
                    .filter(each -> each.path() == again.path() && each.member().equals(again.member()))
                    .filter(each -> each.answer() == Answer.YES
                            && (again.answer() != Answer.YES || each.took().compareTo(again.took()) < 0))
                    .findFirst()
                    .orElse(again));
        }
        return kept;
    }

    private Optional<PathTrial> login(MemberState member) throws InterruptedException {
        if (settings.credentials().orElse(null) instanceof EtcdSettings.Credentials user) {
            return client.lacksToken()
                    ? Optional.empty()
                    : Optional.of(
                            timed(Subject.LOGIN, "", member, at -> at.access().logIn(user.user(), user.password())));
        }
        boolean enabled =
                ask(member, at -> at.access().status().enabled()).value().orElse(false);
        return enabled
                ? Optional.of(PathTrial.untimed(Subject.LOGIN, "", Answer.SKIPPED, "no password was given"))
                : Optional.empty();
    }

    private List<PathTrial> at(MemberState member) throws InterruptedException {
        String name = member.name();
        try (var gateway = Pending.of(true, () -> gateway(member))) {
            PathTrial read = timed(Subject.READ, name, member, at -> at.keys().range(RangeRequest.HEALTH));
            PathTrial watch = read.answer() == Answer.YES
                    ? timed(Subject.WATCH, name, member, ClientPaths::watch)
                    : PathTrial.untimed(Subject.WATCH, name, read.answer(), read.problem());
            return member.role() == Role.PROXY ? List.of(read, watch) : List.of(read, watch, gateway.get());
        }
    }

    private static WatchResponse watch(EtcdClient member) {
        BlockingQueue<WatchResponse> answers = new ArrayBlockingQueue<>(1);
        var request = new WatchRequest(RangeRequest.HEALTH.range(), 0, false, false);
        try (var _ = member.watches().open(request, answers::offer)) {
            WatchResponse first = answers.take();
            if (first.canceled()) {
                throw OperatorException.of(ExitCode.ERROR, "etcd canceled the watch: " + first.cancelReason());
            }
            return first;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** The peer port answers gRPC too, so that only clients of the gateway notice. */
    static Optional<String> advertisedPeerPort(Member member) {
        return member.clientUrls().stream()
                .filter(url -> member.peerUrls().stream()
                        .anyMatch(peer -> new Endpoint(peer).authority().equals(new Endpoint(url).authority())))
                .findFirst()
                .map(url ->
                        "advertise-client-urls has its peer URL %s, which has no JSON gateway, so HTTP clients that use the member list, such as Patroni, get 404"
                                .formatted(url));
    }

    private PathTrial gateway(MemberState member) throws InterruptedException {
        Optional<String> misdirected = advertisedPeerPort(member.member());
        if (misdirected.isPresent()) {
            return PathTrial.untimed(Subject.GATEWAY, member.name(), Answer.NO, misdirected.get());
        }
        FairStopwatch watch = FairStopwatch.start();
        Reply<GatewayAnswer> reply =
                ask(member, at -> at.gateway(member.endpoint().orElseThrow()));
        if (reply.late() || (reply.value().isEmpty() && reply.took().compareTo(PathTrial.REQUEST_TIMEOUT) >= 0)) {
            return new PathTrial(
                    Subject.GATEWAY,
                    member.name(),
                    Answer.UNKNOWN,
                    "no response in time",
                    reply.took(),
                    watch.elapsed());
        }
        if (reply.failedWith(Refusal.ONLY_GRPC)) {
            return PathTrial.untimed(
                    Subject.GATEWAY,
                    member.name(),
                    Answer.NO,
                    "its client URL serves only gRPC, so HTTP clients that use the member list, such as Patroni, fail unless listen-client-http-urls is removed");
        }
        if (reply.value().isEmpty()) {
            return PathTrial.untimed(Subject.GATEWAY, member.name(), Answer.UNKNOWN, "it did not respond");
        }
        return answered(member, reply.value().get());
    }

    private static PathTrial answered(MemberState member, GatewayAnswer found) {
        Answer answer = switch (found.state()) {
            case WORKS -> Answer.YES;
            case OFF, FAILS -> Answer.NO;
            case REFUSES_CERTIFICATE -> Answer.SKIPPED;
        };
        return new PathTrial(
                Subject.GATEWAY,
                member.name(),
                answer,
                problem(found),
                Duration.ZERO,
                Duration.ZERO,
                found.state() == GatewayAnswer.State.OFF);
    }

    private static String problem(GatewayAnswer found) {
        return switch (found.state()) {
            case WORKS -> "";
            case OFF ->
                "the JSON gateway is off (enable-grpc-gateway), so clients that use HTTP, such as Patroni and APISIX, get 404 for /v3/";
            case FAILS ->
                "the JSON gateway fails, which matters only to clients that use HTTP, such as Patroni and APISIX: "
                        + Visible.line(found.error());
            case REFUSES_CERTIFICATE ->
                "with authentication enabled, it refuses a certificate that has a common name; 'pki issue NAME --gateway' issues one without";
        };
    }

    private PathTrial timed(Subject path, String name, MemberState member, Function<EtcdClient, Object> call)
            throws InterruptedException {
        FairStopwatch watch = FairStopwatch.start();
        Reply<Object> reply = ask(member, call);
        Optional<Failure> failure = reply.failure();
        if (failure.filter(found -> found.refusal().isAboutLogin()).isPresent() && path != Subject.LOGIN) {
            return PathTrial.untimed(path, "", Answer.SKIPPED, "this user may not read the key 'health'");
        }
        boolean late = reply.late() || reply.failedWith(Refusal.IN_DOUBT);
        if (failure.isPresent() && !late) {
            return PathTrial.untimed(path, name, Answer.UNKNOWN, failure.get().what());
        }
        Duration roundTrip = client.distanceAllowance().dividedBy(10);
        return new PathTrial(
                path,
                name,
                late ? Answer.UNKNOWN : Answer.YES,
                late ? "no response in time" : "",
                late ? reply.took() : reply.took().minus(roundTrip),
                watch.elapsed());
    }

    private <T> Reply<T> ask(MemberState member, Function<EtcdClient, T> call) throws InterruptedException {
        return EndpointQuery.ask(
                        List.of(member.endpoint().orElseThrow()),
                        PathTrial.REQUEST_TIMEOUT.plus(client.distanceAllowance()),
                        endpoint -> call.apply(client.at(endpoint)))
                .getFirst();
    }
}
