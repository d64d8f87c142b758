package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Asks members for their status with etcdctl on their own hosts, if this machine has no certificate for them. Their peer
 * certificates are valid for clients, and no key leaves a host.
 */
final class StatusOverSsh {
    private static final ShellScript ASK = ShellScript.file("ask-member", "ask the member for its status");
    private static final int NOT_FOUND = 127;
    private static final Pattern TLS_ERROR = Pattern.compile("(x509|remote error: tls): [^\"\\\\(\\n]*\\w");
    private static final Pattern NO_LOGIN = Pattern.compile("etcdserver: (user name is empty|permission denied)");
    private static final Pattern FIELD = Pattern.compile("(?m)^\"(\\w+)\" : \"?(.*?)\"?$");

    private static final Pattern MEMBER =
            Pattern.compile("(?m)^(\\p{XDigit}{1,16}), (?:un)?started, (.*), (\\S+), (\\S*), (true|false)$");

    /** @param members its member list; empty if that could not be read. Those that have never joined have no name */
    record Answer(EndpointStatus status, List<Member> members) {}

    private StatusOverSsh() {}

    /**
     * Empty if the member does not answer.
     *
     * @param unasked gets the reason if it could not be asked
     */
    static Optional<Answer> of(NodeLayout layout, Consumer<Failure> unasked) throws InterruptedException {
        if (layout.node().state() != ServiceStatus.State.RUNNING) {
            return Optional.empty();
        }
        Optional<EndpointStatus> status =
                parse(ask(layout, unasked, "endpoint", "status", "--write-out=fields", "--command-timeout=3s"));
        if (status.isEmpty() || status.get().leader() == 0) {
            return status.map(found -> new Answer(found, List.of()));
        }
        return Optional.of(new Answer(
                status.get(), members(ask(layout, "member", "list", "--write-out=simple", "--command-timeout=2s"))));
    }

    static Optional<Failure> obstacle(String member, CommandResult result) {
        Matcher tls = TLS_ERROR.matcher(result.errorText());
        if (tls.find()) {
            return Optional.of(new Failure(
                    "on the host of %s, etcdctl fails with the member's own certificate and trusted-ca-file: %s"
                            .formatted(member, tls.group()),
                    "if your clients work, give recover their --cacert, --cert and --key; otherwise make sure that cert-file covers the member's address and includes any intermediate CA, and that it and the clients' certificates have the usage clientAuth and are from a CA in trusted-ca-file",
                    ExitCode.BAD_CONNECTION,
                    Refusal.TLS_FAILED));
        }
        if (NO_LOGIN.matcher(result.errorText()).find()) {
            return Optional.of(new Failure(
                    "authentication is enabled, and etcdctl on the host of %s has no login".formatted(member),
                    "add --user root",
                    ExitCode.ERROR,
                    Refusal.NOT_LOGGED_IN));
        }
        return result.status() == NOT_FOUND
                ? Optional.of(Failure.of(
                        ExitCode.ERROR,
                        "the host of %s has no etcdctl, so the member was not asked, and may be serving"
                                .formatted(member)))
                : Optional.empty();
    }

    /** What etcdctl prints; empty if it fails. */
    static String ask(NodeLayout layout, String... arguments) throws InterruptedException {
        return ask(layout, _ -> {}, arguments);
    }

    static String ask(NodeLayout layout, Consumer<Failure> unasked, String... arguments) throws InterruptedException {
        List<Object> words = new ArrayList<>(List.of(layout.node().programs().directory()));
        words.add(layout.runtime().isolation().networkProcess(layout));
        words.addAll(new ClusterCertificates(layout.spec()).etcdctlFlags(layout.member()));
        words.addAll(List.of(arguments));
        CommandResult result = layout.host().run(ASK.reads(words.toArray()));
        if (result.succeeded()) {
            return result.text();
        }
        // Only root can run the programs of a container from its host, and its certificate may lack the host's address.
        Optional<String> inside = layout.runtime().isolation().askInside(layout.node(), List.of(arguments));
        if (inside.isEmpty()) {
            obstacle(layout.name(), result).ifPresent(unasked);
        }
        return inside.orElse("");
    }

    /** @param text as {@code member list} prints it */
    private static List<Member> members(String text) {
        return MEMBER.matcher(text)
                .results()
                .map(line -> new Member(
                        Long.parseUnsignedLong(line.group(1), 16),
                        line.group(2),
                        List.of(line.group(3).split(",")),
                        line.group(4).isEmpty()
                                ? List.of()
                                : List.of(line.group(4).split(",")),
                        Boolean.parseBoolean(line.group(5))))
                .toList();
    }

    private static Endpoint endpoint(NodeLayout layout) {
        return new Endpoint(new MemberUrls(layout.spec()).advertiseClients(layout.member()));
    }

    /** @param text as {@code endpoint status -w fields} prints it */
    private static Optional<EndpointStatus> parse(String text) {
        Map<String, String> fields = new HashMap<>();
        FIELD.matcher(text).results().forEach(field -> fields.put(field.group(1), field.group(2)));
        Function<String, Long> number = name -> Long.parseUnsignedLong(fields.getOrDefault(name, ""));
        try {
            var header = new ResponseHeader(
                    number.apply("ClusterID"),
                    number.apply("MemberID"),
                    number.apply("Revision"),
                    number.apply("RaftTerm"));
            return Optional.of(new EndpointStatus(
                    header,
                    fields.getOrDefault("Version", ""),
                    number.apply("DBSize"),
                    0,
                    number.apply("Leader"),
                    number.apply("RaftIndex"),
                    number.apply("RaftTerm"),
                    number.apply("RaftAppliedIndex"),
                    Boolean.parseBoolean(fields.get("IsLearner")),
                    List.of(fields.getOrDefault("Errors", "").replaceAll("[\\[\\]]", ""))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * The state of the cluster that most members belong to; empty if none has answered.
     *
     * @param answers by the name of the member
     */
    static Optional<ProbeResult> together(List<NodeLayout> members, Map<String, Answer> answers)
            throws InterruptedException {
        List<Long> ids = answers.values().stream()
                .map(answer -> answer.status().header().clusterId())
                .toList();
        Optional<Long> id = ids.stream().max(Comparator.comparingInt(each -> Collections.frequency(ids, each)));
        return id.isEmpty()
                ? Optional.empty()
                : Optional.of(withQuorumRead(state(members, id.get(), answers), members));
    }

    /** A member whose host admits no login may still vote. A read that needs a quorum shows that. */
    private static ClusterState withQuorumRead(ClusterState state, List<NodeLayout> members)
            throws InterruptedException {
        Optional<NodeLayout> serving = members.stream()
                .filter(layout -> state.members().stream()
                        .anyMatch(member -> member.healthy() && member.name().equals(layout.name())))
                .findFirst();
        if (state.quorum()
                || serving.isEmpty()
                || !ask(serving.get(), "get", "health", "--write-out=fields", "--command-timeout=2s")
                        .contains("\"Revision\"")) {
            return state;
        }
        return new ClusterState(state.clusterId(), state.members(), Optional.of(true));
    }

    /** Unstarted members are known only from a member that has a leader, so they are no reason to doubt the quorum. */
    private static ClusterState state(List<NodeLayout> members, long clusterId, Map<String, Answer> answers) {
        List<MemberState> unstarted = others(members, clusterId, answers).toList();
        return new ClusterState(
                clusterId,
                Stream.concat(
                                members.stream()
                                        .filter(layout -> mayBeListed(layout, members, clusterId, answers))
                                        .map(layout -> state(layout, clusterId, answers)),
                                unstarted.stream())
                        .toList(),
                unstarted.isEmpty() ? Optional.empty() : Optional.of(true));
    }

    /** An entry that has the name of another member is not counted again, because that would look like a lost vote. */
    private static boolean mayBeListed(
            NodeLayout layout, List<NodeLayout> all, long clusterId, Map<String, Answer> answers) {
        List<Member> listed = listed(clusterId, answers).toList();
        var own = new JoiningMember(layout.node());
        return listed.isEmpty()
                || answers.containsKey(layout.member().name())
                || listed.stream()
                        .anyMatch(member -> own.is(member)
                                || (own.isWhere(member)
                                        && (MemberAliases.isNeeded(member, listed)
                                                || all.stream()
                                                        .noneMatch(other ->
                                                                other.name().equals(member.name())))));
    }

    private static Stream<Member> listed(long clusterId, Map<String, Answer> answers) {
        return answers.values().stream()
                .filter(answer -> answer.status().header().clusterId() == clusterId)
                .flatMap(answer -> answer.members().stream());
    }

    private static Stream<MemberState> others(List<NodeLayout> members, long clusterId, Map<String, Answer> answers) {
        List<Member> listed = listed(clusterId, answers).toList();
        List<String> known = members.stream()
                .flatMap(layout -> new JoiningMember(layout.node()).peerUrls().stream())
                .toList();
        return listed(clusterId, answers)
                .filter(member -> !member.started()
                        || (MemberAliases.isNeeded(member, listed)
                                && members.stream()
                                        .noneMatch(layout -> new JoiningMember(layout.node()).isWhere(member))))
                .filter(member -> Collections.disjoint(known, member.peerUrls()))
                .distinct()
                .map(member -> unstarted(member).withAlias(member.started() ? member.hexId() : ""));
    }

    /** What each member that has answered says by itself. Its member list may be missing, so only the leader counts as a member. */
    static List<EndpointEvidence> each(List<NodeLayout> members, Map<String, Answer> answers) {
        List<EndpointEvidence> each = new ArrayList<>();
        for (NodeLayout layout : members) {
            String name = layout.member().name();
            Optional<EndpointEvidence.Identity> identity = Optional.ofNullable(answers.get(name))
                    .map(answer -> identity(name, answer.status(), answer.members()));
            each.add(new EndpointEvidence(endpoint(layout), identity, List.of()));
        }
        return each;
    }

    private static EndpointEvidence.Identity identity(String name, EndpointStatus status, List<Member> listed) {
        return new EndpointEvidence.Identity(
                status.header().clusterId(),
                name,
                Set.of(status.leader()),
                Set.of(),
                status.learner(),
                status.leader(),
                status.header().revision(),
                listed);
    }

    private static MemberState state(NodeLayout layout, long clusterId, Map<String, Answer> answers) {
        Optional<EndpointStatus> status = Optional.ofNullable(
                        answers.get(layout.member().name()))
                .map(Answer::status)
                .filter(found -> found.header().clusterId() == clusterId);
        Optional<Member> added = listed(clusterId, answers)
                .filter(entry -> !entry.started() && new JoiningMember(layout.node()).is(entry))
                .findFirst();
        if (status.isEmpty() && added.isPresent()) {
            return unstarted(added.get());
        }
        List<Member> listed = listed(clusterId, answers).toList();
        Optional<Member> odd = listed.stream()
                .filter(entry ->
                        MemberAliases.isNeeded(entry, listed) && new JoiningMember(layout.node()).isWhere(entry))
                .findFirst();
        if (odd.isPresent()) {
            return new MemberState(odd.get(), Optional.of(endpoint(layout)), status, Optional.empty(), Duration.ZERO)
                    .withAlias(layout.name());
        }
        long id = status.map(found -> found.header().memberId()).orElse(-1L);
        var member = new Member(
                id,
                layout.member().name(),
                listed(clusterId, answers)
                        .filter(entry -> entry.id() == id)
                        .map(Member::peerUrls)
                        .findFirst()
                        .orElseGet(new JoiningMember(layout.node())::peerUrls),
                List.of(endpoint(layout).text()),
                status.filter(EndpointStatus::learner).isPresent());
        return new MemberState(member, Optional.of(endpoint(layout)), status, Optional.empty(), Duration.ZERO);
    }

    private static MemberState unstarted(Member member) {
        return new MemberState(member, Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO);
    }
}
