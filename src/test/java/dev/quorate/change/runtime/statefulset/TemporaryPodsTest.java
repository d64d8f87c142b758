package dev.quorate.change.runtime.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.model.spec.StatefulSetSpec;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TemporaryPodsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void runsAHelperOnTheMembersNodeWithItsClaimAndUser() throws IOException {
        JsonNode pod = helper("'securityContext':{'runAsUser':1001,'fsGroup':1001},", Templates.PLAIN);

        assertThat(pod.at("/spec/nodeName").asText()).isEqualTo("node1");
        assertThat(pod.at("/spec/volumes/0/persistentVolumeClaim/claimName").asText())
                .isEqualTo("data-etcd-1");
        assertThat(pod.at("/spec/securityContext/runAsUser").intValue()).isEqualTo(1001);
        assertThat(pod.at("/spec/securityContext/fsGroupChangePolicy").asText()).isEqualTo("OnRootMismatch");
    }

    @Test
    void staysOnTheMembersNodeIfTheTemplateNowAsksForAnother() throws IOException {
        JsonNode spec =
                helper("'nodeSelector':{'disk':'ssd'},", Templates.PLAIN).get("spec");

        assertThat(spec.fieldNames()).toIterable().contains("nodeName").doesNotContain("nodeSelector");
    }

    @Test
    void keepsAHelperOutOfTheServices() throws IOException {
        assertThat(helper("", Templates.PLAIN).at("/metadata/labels").has("app"))
                .isFalse();
    }

    @Test
    void usesBitnamisImageAsItsOwnHelper() throws IOException {
        assertThat(helper("", Templates.BITNAMI).at("/spec/containers/0/image").asText())
                .isEqualTo("etcd:1");
        assertThat(helper("", Templates.PLAIN).at("/spec/containers/0/image").asText())
                .isEqualTo(StatefulSetSpec.DEFAULT_HELPER_IMAGE);
    }

    @Test
    void namesAUserWhereRootIsRefused() throws IOException {
        JsonNode pod = helper("'securityContext':{'runAsNonRoot':true},", Templates.PLAIN);

        assertThat(pod.at("/spec/containers/0/securityContext/runAsUser").intValue())
                .isPositive();
    }

    @Test
    void joinsUnderTheMembersNameWithoutItsHooksAndProbes() throws IOException {
        String container = Templates.BITNAMI + ",'lifecycle':{'preStop':{}},'livenessProbe':{}";

        JsonNode pod = JSON.readTree(pods("", container).joining("join", Map.of("ETCD_NAME", "a$(B)")));

        assertThat(pod.at("/spec/hostname").asText() + "."
                        + pod.at("/spec/subdomain").asText())
                .isEqualTo("etcd-1.peers");
        assertThat(pod.at("/spec/restartPolicy").asText()).isEqualTo("OnFailure");
        assertThat(pod.at("/metadata/labels/app").asText()).isEqualTo("etcd");
        assertThat(pod.at("/metadata/ownerReferences/0/uid").asText()).isEqualTo("7");
        assertThat(pod.at("/spec/containers/0").fieldNames()).toIterable().doesNotContain("lifecycle", "livenessProbe");
        assertThat(pod.at("/spec/containers/0/env").findValuesAsText("value")).containsExactly("a$$(B)");
    }

    private static JsonNode helper(String pod, String container) throws IOException {
        return JSON.readTree(
                pods(pod, container).helper("helper", "console", ShellCommand.reads("true"), Optional.empty()));
    }

    private static TemporaryPods pods(String pod, String container) throws IOException {
        String template = Templates.template(pod, container);
        var member = new MemberPod(Templates.json("{'metadata':{'uid':'7'},'spec':{'nodeName':'node1'}}"), "etcd");
        return new TemporaryPods(
                Templates.definition("Parallel", template), JSON.readTree(template), "etcd-1", Optional.of(member));
    }
}
