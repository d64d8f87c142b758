package dev.quorate.adapter.etcd;

import java.util.List;

/** The cluster's membership. A change needs a quorum; etcd refuses a change that would lose the quorum. */
public interface Membership {

    /** @param linearizable whether the read needs a quorum (etcd 3.5 and newer; older members always answer locally) */
    MemberList list(boolean linearizable);

    /** @param learner whether to add a learner, which does not vote until it is promoted (etcd 3.4 and newer) */
    Added add(PeerUrls peerUrls, boolean learner);

    /** Returns the remaining members. */
    MemberList remove(long id);

    /** Changes the URLs at which the other members reach member {@code id}. */
    MemberList update(long id, PeerUrls peerUrls);

    /** Promotes learner {@code id} to a voting member; etcd refuses this until the learner has caught up. */
    MemberList promote(long id);

    /** @param member the new member, which has no name yet; @param members all current members */
    record Added(ResponseHeader header, Member member, List<Member> members) {
        public Added {
            members = List.copyOf(members);
        }
    }
}
