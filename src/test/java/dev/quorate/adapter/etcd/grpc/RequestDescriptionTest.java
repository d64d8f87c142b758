package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.grpc.MethodDescriptor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestDescriptionTest {

    private static final Pattern READS =
            Pattern.compile("Range.*|.*(List|Get|Status)|LeaseTimeToLive|LeaseLeases|Hash.*|Snapshot|Authenticate");

    @Test
    void everyCallOfEtcdThatChangesSomethingHasWords() {
        assertThat(Stream.of(
                                KVGrpc.getServiceDescriptor(),
                                ClusterGrpc.getServiceDescriptor(),
                                io.etcd.jetcd.api.LeaseGrpc.getServiceDescriptor(),
                                io.etcd.jetcd.api.AuthGrpc.getServiceDescriptor(),
                                io.etcd.jetcd.api.MaintenanceGrpc.getServiceDescriptor(),
                                dev.quorate.adapter.etcd.grpc.proto.AuthGrpc.getServiceDescriptor(),
                                dev.quorate.adapter.etcd.grpc.proto.MaintenanceGrpc.getServiceDescriptor())
                        .flatMap(service -> service.getMethods().stream())
                        .filter(method ->
                                !READS.matcher(method.getBareMethodName()).matches())
                        .map(RequestDescriptionTest::described))
                .hasSizeGreaterThan(25)
                .noneMatch(words -> words.startsWith("send the request") || words.contains("="));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /a  | ''  | the key /a
        /a/ | /a0 | the keys that begin with /a/
        /a  | /c  | the keys from /a up to, but not including, /c
        /a  | NUL | all keys from /a on
        NUL | NUL | all keys
        """)
    void saysWhichKeysAreMeant(String key, String end, String words) {
        var request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key.replace("NUL", "\0")))
                .setRangeEnd(ByteString.copyFromUtf8(end.replace("NUL", "\0")));

        assertThat(new RequestDescription(request).of("KV.DeleteRange")).isEqualTo("delete " + words);
    }

    @Test
    void saysWhetherANewMemberVotes() {
        var request = MemberAddRequest.newBuilder().addPeerURLs("https://10.0.0.4:2380");

        assertThat(new RequestDescription(request).of("Cluster.MemberAdd"))
                .isEqualTo("add a voting member at https://10.0.0.4:2380");
        assertThat(new RequestDescription(request.setIsLearner(true)).of("Cluster.MemberAdd"))
                .startsWith("add a learner");
    }

    private static String described(MethodDescriptor<?, ?> method) {
        var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
        String name = method.getFullMethodName().replace("etcdserverpb.", "").replace('/', '.');
        return new RequestDescription((MessageOrBuilder) marshaller.getMessagePrototype()).of(name);
    }
}
