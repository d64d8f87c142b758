package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.kernel.output.Quoting;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Says in words what a request would change, without values and passwords. */
record RequestDescription(MessageOrBuilder request) {

    /** An infinitive without "to": {@code add the user ann}. */
    String of(String call) {
        return switch (call) {
            case "KV.Put" -> "write the key %s (%d bytes)".formatted(text("key"), bytes("value").length);
            case "KV.DeleteRange" -> "delete " + range();
            case "KV.Txn" -> "run a transaction";
            case "KV.Compact" -> "discard the history before revision " + text("revision");
            case "Lease.LeaseGrant" -> "create a lease of %s seconds".formatted(text("TTL"));
            case "Lease.LeaseRevoke" -> "revoke the lease %s and delete its keys".formatted(text("ID"));
            case "Lease.LeaseKeepAlive" -> "renew the lease " + text("ID");
            case "Cluster.MemberAdd" ->
                "add a %s at %s".formatted(value("isLearner").equals(true) ? "learner" : "voting member", peerUrls());
            case "Cluster.MemberRemove" -> "remove the member " + text("ID");
            case "Cluster.MemberUpdate" ->
                "change the peer URLs of the member %s to %s".formatted(text("ID"), peerUrls());
            case "Cluster.MemberPromote" -> "make the learner %s a voting member".formatted(text("ID"));
            case "Maintenance.Alarm" ->
                "clear the alarm %s of the member %s".formatted(text("alarm"), text("memberID"));
            case "Maintenance.Defragment" -> "defragment the database";
            case "Maintenance.MoveLeader" -> "make the member %s the leader".formatted(text("targetID"));
            case "Maintenance.Downgrade" ->
                text("action").equals("CANCEL") ? "cancel the downgrade" : "enable a downgrade to " + text("version");
            default -> ofAccess(call);
        };
    }

    private String ofAccess(String call) {
        return switch (call) {
            case "Auth.AuthEnable" -> "enable authentication";
            case "Auth.AuthDisable" -> "disable authentication";
            case "Auth.UserAdd" -> "add the user " + text("name");
            case "Auth.UserDelete" -> "delete the user " + text("name");
            case "Auth.UserChangePassword" -> "change the password of the user " + text("name");
            case "Auth.UserGrantRole" -> "grant the role %s to the user %s".formatted(text("role"), text("user"));
            case "Auth.UserRevokeRole" -> "revoke the role %s from the user %s".formatted(text("role"), text("name"));
            case "Auth.RoleAdd" -> "add the role " + text("name");
            case "Auth.RoleDelete" -> "delete the role " + text("role");
            case "Auth.RoleGrantPermission" -> {
                var permission = new RequestDescription((MessageOrBuilder) value("perm"));
                yield "give the role %s %s access to %s"
                        .formatted(
                                text("name"), permission.text("permType").toLowerCase(Locale.ROOT), permission.range());
            }
            case "Auth.RoleRevokePermission" ->
                "revoke the access of the role %s to %s".formatted(text("role"), range());
            default -> "send the request " + call;
        };
    }

    private String range() {
        byte[] end = bytes("range_end");
        if (end.length == 0) {
            return "the key " + text("key");
        }
        if (Arrays.equals(end, new byte[1])) {
            return Arrays.equals(bytes("key"), end) ? "all keys" : "all keys from %s on".formatted(text("key"));
        }
        return KeyRange.prefix(Bytes.wrap(bytes("key"))).end().equals(Bytes.wrap(end))
                ? "the keys that begin with " + text("key")
                : "the keys from %s up to, but not including, %s".formatted(text("key"), text("range_end"));
    }

    private String peerUrls() {
        return ((List<?>) value("peerURLs"))
                .stream().map(url -> Quoting.of(url.toString())).collect(Collectors.joining(", "));
    }

    private String text(String field) {
        return TracedRequests.text(field, value(field));
    }

    private byte[] bytes(String field) {
        return ((ByteString) value(field)).toByteArray();
    }

    /** By name, because some requests are of jetcd's classes and some of our own. */
    private Object value(String field) {
        return request.getField(request.getDescriptorForType().findFieldByName(field));
    }
}
