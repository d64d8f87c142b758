package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an endpoint says about itself, whatever the others say.
 *
 * @param cluster the cluster it belongs to; empty if it does not say
 * @param expired the certificate it presents, if that has expired
 */
public record EndpointEvidence(Endpoint endpoint, Optional<Identity> cluster, List<ExpiredCertificate> expired) {

    /**
     * A member and its cluster.
     *
     * @param clusterId unsigned
     * @param members the IDs in its own member list
     * @param learners those of {@code members} that do not vote
     * @param learner whether this member is one of them
     * @param leader its ID; 0 if it knows none
     * @param listed its own member list; empty if only the IDs are known
     */
    public record Identity(
            long clusterId,
            String member,
            Set<Long> members,
            Set<Long> learners,
            boolean learner,
            long leader,
            long revision,
            List<Member> listed) {

        /** A member whose member list is known only by its IDs. */
        public Identity(
                long clusterId,
                String member,
                Set<Long> members,
                Set<Long> learners,
                boolean learner,
                long leader,
                long revision) {
            this(clusterId, member, members, learners, learner, leader, revision, List.of());
        }

        /** A voting member of a cluster without learners. */
        public Identity(long clusterId, String member, Set<Long> members, long leader, long revision) {
            this(clusterId, member, members, Set.of(), false, leader, revision);
        }

        /** The number of voting members in its member list. */
        public int voters() {
            return members.size() - learners.size();
        }

        /**
         * The ID of the cluster is not enough: a restore with the same token, or {@code --force-new-cluster}, makes a second cluster
         * with the same one. Then each has a leader, and one of these is not a member of the other. A leader that was just removed is in no list.
         */
        public boolean isWith(Identity other) {
            return clusterId == other.clusterId
                    && !Member.areTwins(listed, other.listed)
                    && (leader == 0
                            || other.leader == 0
                            || members.equals(other.members)
                            || isProxy()
                            || other.isProxy()
                            || (members.contains(other.leader) && other.members.contains(leader)));
        }

        /** Whether it is an only member with etcd's default peer URL, at which no other host can join it. */
        public boolean hasDefaultMembership() {
            return listed.size() == 1 && listed.getFirst().peerUrls().equals(List.of("http://localhost:2380"));
        }

        /** A gRPC proxy lists only itself, without an ID. */
        private boolean isProxy() {
            return members.contains(0L);
        }
    }

    /** A member of another cluster may have a name that {@code spec} lacks. Advice needs that of the member in whose place it runs. */
    public EndpointEvidence namedAsIn(ClusterSpec spec) {
        return spec.members().stream()
                .filter(_ -> cluster.filter(own -> spec.member(own.member()).isEmpty())
                        .isPresent())
                .filter(member -> new MemberUrls(spec).forClients(member).equals(endpoint.text()))
                .findFirst()
                .map(member -> named(member.name()))
                .orElse(this);
    }

    private EndpointEvidence named(String name) {
        return new EndpointEvidence(
                endpoint,
                cluster.map(own -> new Identity(
                        own.clusterId(),
                        name,
                        own.members(),
                        own.learners(),
                        own.learner(),
                        own.leader(),
                        own.revision(),
                        own.listed())),
                expired);
    }

    public static EndpointEvidence of(EtcdClient client, Endpoint endpoint, Instant now) {
        Optional<Identity> cluster = identity(client, endpoint);
        return new EndpointEvidence(
                endpoint, cluster, cluster.isPresent() ? List.of() : expired(client, endpoint, now));
    }

    private static Optional<Identity> identity(EtcdClient client, Endpoint endpoint) {
        try {
            MemberList list = client.at(endpoint).membership().list(false);
            EndpointStatus status = client.maintenance().status(endpoint);
            String name = list.members().stream()
                    .filter(member -> member.id() == list.header().memberId())
                    .map(Member::name)
                    .findFirst()
                    .orElse(endpoint.authority());
            return Optional.of(new Identity(
                    status.header().clusterId(),
                    name,
                    list.members().stream().map(Member::id).collect(Collectors.toSet()),
                    list.members().stream()
                            .filter(Member::learner)
                            .map(Member::id)
                            .collect(Collectors.toSet()),
                    status.learner(),
                    status.leader(),
                    status.header().revision(),
                    list.members()));
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    private static List<ExpiredCertificate> expired(EtcdClient client, Endpoint endpoint, Instant now) {
        try {
            Optional<X509Certificate> served = client.serverCertificate(endpoint);
            if (served.isEmpty()) {
                return List.of();
            }
            CertificateChain chain =
                    new CertificateChain(List.of(Certificate.parse(served.get().getEncoded())));
            return ExpiredCertificate.in(chain, endpoint.authority(), "the certificate it presents", now);
        } catch (OperatorException | CertificateException e) {
            return List.of();
        }
    }
}
