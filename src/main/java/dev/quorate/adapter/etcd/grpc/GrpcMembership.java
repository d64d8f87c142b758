package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.grpc.proto.ClusterGrpc;
import dev.quorate.adapter.etcd.grpc.proto.MemberListRequest;
import dev.quorate.adapter.etcd.grpc.proto.MemberListResponse;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberPromoteResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberRemoveResponse;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.MemberUpdateResponse;
import java.util.List;

/** The Cluster service. */
record GrpcMembership(Calls calls) implements Membership {

    private static final Rpc<MemberListRequest, MemberListResponse> LIST = Rpc.read(ClusterGrpc.getMemberListMethod());

    private static final Rpc<MemberAddRequest, MemberAddResponse> ADD =
            Rpc.write(io.etcd.jetcd.api.ClusterGrpc.getMemberAddMethod());
    private static final Rpc<MemberRemoveRequest, MemberRemoveResponse> REMOVE =
            Rpc.write(io.etcd.jetcd.api.ClusterGrpc.getMemberRemoveMethod());
    private static final Rpc<MemberUpdateRequest, MemberUpdateResponse> UPDATE =
            Rpc.write(io.etcd.jetcd.api.ClusterGrpc.getMemberUpdateMethod());
    private static final Rpc<MemberPromoteRequest, MemberPromoteResponse> PROMOTE =
            Rpc.write(io.etcd.jetcd.api.ClusterGrpc.getMemberPromoteMethod()).since("3.4", "member promote");

    private static final int MAX_MEMBERS_AND_URLS = 1000;

    @Override
    public MemberList list(boolean linearizable) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(linearizable).build();
        MemberListResponse response = calls.call(linearizable ? LIST : LIST.local(), request);
        return new MemberList(
                Responses.header(response.getHeader()),
                plausible(response.getMembersList().stream()
                        .map(Responses::member)
                        .toList()));
    }

    @Override
    public Added add(PeerUrls peerUrls, boolean learner) {
        if (learner) {
            NeededVersion.OF_LEARNERS.require(calls);
        }
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(peerUrls.list())
                .setIsLearner(learner)
                .build();
        MemberAddResponse added = calls.call(ADD, request);
        return new Added(
                Responses.header(added.getHeader()),
                Responses.member(added.getMember()),
                members(added.getMembersList()));
    }

    @Override
    public MemberList remove(long id) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        MemberRemoveResponse left = calls.call(REMOVE, request);
        return new MemberList(Responses.header(left.getHeader()), members(left.getMembersList()));
    }

    @Override
    public MemberList update(long id, PeerUrls peerUrls) {
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addAllPeerURLs(peerUrls.list())
                .build();
        MemberUpdateResponse updated = calls.call(UPDATE, request);
        return new MemberList(Responses.header(updated.getHeader()), members(updated.getMembersList()));
    }

    @Override
    public MemberList promote(long id) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(id).build();
        MemberPromoteResponse promoted = calls.call(PROMOTE, request);
        return new MemberList(Responses.header(promoted.getHeader()), members(promoted.getMembersList()));
    }

    private static List<Member> members(List<io.etcd.jetcd.api.Member> members) {
        return plausible(members.stream().map(Responses::member).toList());
    }

    /**
     * @throws OperatorException if the list is too long for a cluster: the server is not etcd, and all URLs would be
     *     queried
     */
    private static List<Member> plausible(List<Member> members) {
        long all = members.stream()
                .mapToLong(member ->
                        1L + member.peerUrls().size() + member.clientUrls().size())
                .sum();
        if (all > MAX_MEMBERS_AND_URLS) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "the member list has %d members and %d URLs, which is not plausible for an etcd cluster"
                            .formatted(members.size(), all - members.size()),
                    "check which program listens at the endpoints; it is probably not etcd");
        }
        return members;
    }
}
