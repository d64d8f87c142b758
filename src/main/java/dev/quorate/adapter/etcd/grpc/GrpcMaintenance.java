package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.AlarmList;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EndpointStatus.DowngradeInfo;
import dev.quorate.adapter.etcd.EndpointStatus.Storage;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.grpc.proto.AlarmMember;
import dev.quorate.adapter.etcd.grpc.proto.AlarmRequest;
import dev.quorate.adapter.etcd.grpc.proto.AlarmResponse;
import dev.quorate.adapter.etcd.grpc.proto.AlarmType;
import dev.quorate.adapter.etcd.grpc.proto.DowngradeRequest;
import dev.quorate.adapter.etcd.grpc.proto.DowngradeResponse;
import dev.quorate.adapter.etcd.grpc.proto.HashKVRequest;
import dev.quorate.adapter.etcd.grpc.proto.HashKVResponse;
import dev.quorate.adapter.etcd.grpc.proto.MaintenanceGrpc;
import dev.quorate.adapter.etcd.grpc.proto.StatusRequest;
import dev.quorate.adapter.etcd.grpc.proto.StatusResponse;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Maintenance service. */
record GrpcMaintenance(Calls calls) implements Maintenance {

    private static final Rpc<HashKVRequest, HashKVResponse> HASH_KV =
            Rpc.read(MaintenanceGrpc.getHashKVMethod()).local().since("3.3", "endpoint hashkv");
    /** Needs a leader: etcd sends even this request through its log. */
    private static final Rpc<AlarmRequest, AlarmResponse> ALARMS = Rpc.read(MaintenanceGrpc.getAlarmMethod());

    private static final Rpc<AlarmRequest, AlarmResponse> DISARM = Rpc.write(MaintenanceGrpc.getAlarmMethod());

    /**
     * Counts as a write, so that it is not repeated: a second run does no harm, but blocks the member as long as the
     * first.
     */
    private static final Rpc<DefragmentRequest, DefragmentResponse> DEFRAGMENT =
            Rpc.write(io.etcd.jetcd.api.MaintenanceGrpc.getDefragmentMethod()).local();

    private static final Rpc<MoveLeaderRequest, MoveLeaderResponse> MOVE_LEADER =
            Rpc.write(io.etcd.jetcd.api.MaintenanceGrpc.getMoveLeaderMethod()).since("3.3", "move-leader");
    private static final Rpc<DowngradeRequest, DowngradeResponse> DOWNGRADE =
            Rpc.write(MaintenanceGrpc.getDowngradeMethod()).since("3.5", "downgrade");
    private static final Rpc<DowngradeRequest, DowngradeResponse> VALIDATE_DOWNGRADE =
            Rpc.read(MaintenanceGrpc.getDowngradeMethod()).since("3.5", "downgrade");

    @Override
    public EndpointStatus status(Endpoint endpoint) {
        StatusResponse status = calls.at(endpoint).call(CallFailures.STATUS, StatusRequest.getDefaultInstance());
        return new EndpointStatus(
                Responses.header(status.getHeader()),
                status.getVersion(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                status.getLeader(),
                status.getRaftIndex(),
                status.getRaftTerm(),
                status.getRaftAppliedIndex(),
                status.getIsLearner(),
                status.getErrorsList(),
                storage(status));
    }

    private static Storage storage(StatusResponse status) {
        Optional<DowngradeInfo> downgrade = status.hasDowngradeInfo()
                ? Optional.of(new DowngradeInfo(
                        status.getDowngradeInfo().getEnabled(),
                        status.getDowngradeInfo().getTargetVersion()))
                : Optional.empty();
        return new Storage(status.getStorageVersion(), status.getDbSizeQuota(), downgrade);
    }

    @Override
    public HashKv hashKv(Endpoint endpoint, long revision) {
        return hashKv(endpoint, revision, calls.commandTimeout());
    }

    @Override
    public HashKv hashKv(Endpoint endpoint, long revision, Duration timeout) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        HashKVResponse hash = calls.within(timeout).at(endpoint).call(HASH_KV, request);
        return new HashKv(
                Responses.header(hash.getHeader()), hash.getHash(), hash.getCompactRevision(), hash.getHashRevision());
    }

    @Override
    public AlarmList alarms() {
        return list(calls.call(ALARMS, AlarmRequest.getDefaultInstance()));
    }

    @Override
    public AlarmList disarm(Alarm alarm) {
        if (alarm.type() != Alarm.Type.NONE) {
            return list(calls.call(DISARM, deactivate(alarm)));
        }
        AlarmList raised = alarms();
        List<Alarm> disarmed = new ArrayList<>();
        ResponseHeader header = raised.header();
        for (Alarm one : raised.alarms()) {
            if (alarm.memberId() == 0 || alarm.memberId() == one.memberId()) {
                AlarmList answer = list(calls.call(DISARM, deactivate(one)));
                disarmed.addAll(answer.alarms());
                header = answer.header();
            }
        }
        return new AlarmList(header, disarmed);
    }

    @Override
    public ResponseHeader defragment(Endpoint endpoint) {
        DefragmentResponse done = calls.at(endpoint).call(DEFRAGMENT, DefragmentRequest.getDefaultInstance());
        return Responses.header(done.getHeader());
    }

    @Override
    public ResponseHeader moveLeader(Endpoint leader, long target) {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(target).build();
        return Responses.header(calls.at(leader).call(MOVE_LEADER, request).getHeader());
    }

    @Override
    public String snapshot(Endpoint endpoint, SnapshotSink sink) throws IOException {
        return new SnapshotDownload(calls.at(endpoint)).run(sink);
    }

    @Override
    public Downgraded downgrade(DowngradeAction action, String version) {
        DowngradeRequest request = DowngradeRequest.newBuilder()
                .setAction(DowngradeRequest.DowngradeAction.valueOf(action.name()))
                .setVersion(version)
                .build();
        DowngradeResponse answer =
                calls.call(action == DowngradeAction.VALIDATE ? VALIDATE_DOWNGRADE : DOWNGRADE, request);
        return new Downgraded(Responses.header(answer.getHeader()), answer.getVersion());
    }

    private static AlarmRequest deactivate(Alarm alarm) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.memberId())
                .setAlarm(AlarmType.valueOf(alarm.type().name()))
                .build();
    }

    private static AlarmList list(AlarmResponse response) {
        return new AlarmList(
                Responses.header(response.getHeader()),
                response.getAlarmsList().stream().map(GrpcMaintenance::alarm).toList());
    }

    private static Alarm alarm(AlarmMember member) {
        Alarm.Type type = switch (member.getAlarm()) {
            case NOSPACE -> Alarm.Type.NOSPACE;
            case CORRUPT -> Alarm.Type.CORRUPT;
            case NONE, UNRECOGNIZED -> Alarm.Type.NONE;
        };
        return new Alarm(member.getMemberID(), type);
    }
}
