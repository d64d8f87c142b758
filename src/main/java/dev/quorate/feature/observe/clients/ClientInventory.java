package dev.quorate.feature.observe.clients;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.health.MemberState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what can be known about the clients of the session's cluster. Changes nothing. */
record ClientInventory(SharedServices shared) {

    /** @throws OperatorException if no member answers and there are no hosts to ask */
    ClientsView take(boolean withHosts) throws InterruptedException {
        Optional<KnownCluster> known = known();
        Optional<KnownCluster> onHosts = known.filter(_ -> withHosts);
        List<String> unseen = new ArrayList<>();
        // First, so that a refusal of this command's own connection is not among the results.
        Instant now = shared.clock().instant();
        ClientSurvey hosts =
                onHosts.isPresent() ? ClientSurvey.of(shared.clusterHosts(), onHosts.get(), now) : ClientSurvey.NONE;
        EtcdClient client = shared.connections().client();
        List<MemberState> members = members(client, onHosts.isPresent(), unseen);
        List<Endpoint> responding = members.stream()
                .filter(member -> member.status().isPresent())
                .flatMap(member -> member.endpoint().stream())
                .toList();
        ApplicationSurvey survey = members.isEmpty()
                ? ApplicationSurvey.unknown("no member responds")
                : ApplicationSurvey.of(client).withV2(client, responding);
        survey.gap().ifPresent(unseen::add);
        List<MemberCounters> counters = counters(client, members, unseen);
        unseen.addAll(hosts.gaps());
        if (onHosts.isEmpty()) {
            unseen.add(
                    known.isPresent()
                            ? "connections and refused clients, because of --no-hosts"
                            : "connections, refused clients and issued certificates, which need a cluster file; create one with 'cluster adopt'");
        }
        unseen.add(
                "clients that are idle or not running, clients behind a proxy, and the settings that any client has");
        List<ClientCertificate> certificates = known.map(cluster -> ClientCertificate.in(cluster.pki(shared.clock())))
                .orElse(List.of());
        return new ClientsView(survey.applications(), hosts, certificates, counters, unseen, now);
    }

    private Optional<KnownCluster> known() {
        ClusterChoice choice = shared.clusterChoice();
        boolean described = shared.sessions()
                .current()
                .cluster()
                .filter(choice.files()::has)
                .isPresent();
        return described && !choice.hasOtherEndpoints() ? Optional.of(choice.current()) : Optional.empty();
    }

    /** The hosts can still say who is refused if this machine is refused too. */
    private static List<MemberState> members(EtcdClient client, boolean hasHosts, List<String> unseen)
            throws InterruptedException {
        try {
            return RunningCluster.probe(client).members();
        } catch (OperatorException e) {
            if (!hasHosts) {
                throw e;
            }
            unseen.add("the members' counters: " + e.failure().what());
            return List.of();
        }
    }

    private static List<MemberCounters> counters(EtcdClient client, List<MemberState> members, List<String> unseen)
            throws InterruptedException {
        List<HostReply<MemberCounters>> replies = ParallelWork.onHosts(
                members, member -> HostReply.of(member.name(), member, each -> counters(client, each)));
        replies.forEach(reply ->
                reply.failure().ifPresent(why -> unseen.add("the counters of " + reply.member() + ": " + why.what())));
        return replies.stream().flatMap(reply -> reply.value().stream()).toList();
    }

    private static MemberCounters counters(EtcdClient client, MemberState member) {
        Endpoint endpoint = member.endpoint()
                .filter(_ -> member.status().isPresent())
                .orElseThrow(() -> OperatorException.of(ExitCode.BAD_CONNECTION, "it does not respond"));
        return MemberCounters.of(member.name(), client.metrics(endpoint));
    }
}
