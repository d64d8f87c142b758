package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.JoiningMember;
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
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Asks members for their status with etcdctl on their own hosts, if this machine has no certificate for them. Their peer
 * certificates are valid for clients, and no key leaves a host.
 */
final class StatusOverSsh {
    private static final ShellScript ASK = ShellScript.file("ask-member", "ask the member for its status");
    private static final Pattern FIELD = Pattern.compile("(?m)^\"(\\w+)\" : \"?(.*?)\"?$");

    private StatusOverSsh() {}

    /** Empty if the member does not answer, or the host has no etcdctl. */
    static Optional<EndpointStatus> of(NodeLayout layout) throws InterruptedException {
        if (layout.node().state() != ServiceStatus.State.RUNNING) {
            return Optional.empty();
        }
        List<Object> words = new ArrayList<>(List.of(layout.node().programs().directory()));
        boolean unpublished = layout.runtime().servesOnlyInside(layout.member());
        words.add(
                unpublished
                        ? layout.node()
                                .status()
                                .process()
                                .map(ServiceStatus.Running::pid)
                                .orElse(0L)
                        : "");
        words.addAll(new ClusterCertificates(layout.spec()).etcdctlFlags(layout.member()));
        Optional<EndpointStatus> status =
                parse(layout.host().run(ASK.reads(words.toArray())).text());
        // Only root can run the programs of a container from its host, and its certificate may lack the host's address.
        return status.isPresent()
                ? status
                : parse(layout.runtime()
                        .askInside(
                                layout.node(),
                                List.of("endpoint", "status", "--write-out=fields", "--command-timeout=3s")));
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
     * @param statuses by the name of the member
     */
    static Optional<ProbeResult> together(List<NodeLayout> members, Map<String, EndpointStatus> statuses) {
        List<Long> ids = statuses.values().stream()
                .map(status -> status.header().clusterId())
                .toList();
        return ids.stream()
                .max(Comparator.comparingInt(id -> Collections.frequency(ids, id)))
                .map(id -> new ClusterState(
                        id,
                        members.stream()
                                .map(layout -> state(layout, id, statuses))
                                .toList(),
                        Optional.empty()));
    }

    /** What each member that has answered says by itself. Of its member list, only the leader is known. */
    static List<EndpointEvidence> each(List<NodeLayout> members, Map<String, EndpointStatus> statuses) {
        List<EndpointEvidence> each = new ArrayList<>();
        for (NodeLayout layout : members) {
            String name = layout.member().name();
            Optional<EndpointEvidence.Identity> identity = Optional.ofNullable(statuses.get(name))
                    .map(status -> new EndpointEvidence.Identity(
                            status.header().clusterId(),
                            name,
                            Set.of(status.leader()),
                            Set.of(),
                            status.learner(),
                            status.leader(),
                            status.header().revision()));
            each.add(new EndpointEvidence(endpoint(layout), identity, List.of()));
        }
        return each;
    }

    private static MemberState state(NodeLayout layout, long clusterId, Map<String, EndpointStatus> statuses) {
        Optional<EndpointStatus> status = Optional.ofNullable(
                        statuses.get(layout.member().name()))
                .filter(found -> found.header().clusterId() == clusterId);
        var member = new Member(
                status.map(found -> found.header().memberId()).orElse(-1L),
                layout.member().name(),
                new JoiningMember(layout.node()).peerUrls(),
                List.of(endpoint(layout).text()),
                status.filter(EndpointStatus::learner).isPresent());
        return new MemberState(member, Optional.of(endpoint(layout)), status, Optional.empty(), Duration.ZERO);
    }
}
