package dev.quorate.change.runtime.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.model.spec.StatefulSetSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        var member = new MemberPod(Templates.json("{'metadata':{'uid':'7'}}"), "etcd");

        JsonNode pod = JSON.readTree(
                pods("", container).joining("join", Map.of("ETCD_NAME", "a$(B)"), Optional.of(member), false));

        assertThat(pod.at("/spec/hostname").asText() + "."
                        + pod.at("/spec/subdomain").asText())
                .isEqualTo("etcd-1.peers");
        assertThat(pod.at("/spec/restartPolicy").asText()).isEqualTo("OnFailure");
        assertThat(pod.at("/metadata/labels/app").asText()).isEqualTo("etcd");
        assertThat(pod.at("/metadata/ownerReferences/0/uid").asText()).isEqualTo("7");
        assertThat(pod.at("/spec/containers/0").fieldNames()).toIterable().doesNotContain("lifecycle", "livenessProbe");
        assertThat(pod.at("/spec/containers/0/env").findValuesAsText("value")).containsExactly("a$$(B)");
    }

    @Test
    void takesTheUserAndTheLevelThatAdmissionGaveTheMember() throws IOException {
        String admitted = "'securityContext':{'runAsUser':1000680000,'seLinuxOptions':{'level':'s0:c26,c15'}},";

        JsonNode spec = helper(pods("'securityContext':{'runAsNonRoot':true},", Templates.PLAIN, admitted))
                .get("spec");

        assertThat(spec.findValuesAsText("runAsUser")).containsExactly("1000680000");
        assertThat(spec.findValuesAsText("level")).containsExactly("s0:c26,c15");
    }

    @Test
    void takesTheRandomLevelOfARunningMember() throws IOException {
        TemporaryPods pods = pods("", Templates.PLAIN);

        assertThat(helper(pods.withLevelOf("system_u:system_r:container_t:s0:c7,c912\0"))
                        .findValuesAsText("level"))
                .containsExactly("s0:c7,c912");
        assertThat(helper(pods.withLevelOf("cri-containerd.apparmor.d (enforce)\n"))
                        .findValues("level"))
                .isEmpty();
    }

    @Test
    void asksTheSchedulerWithTheMembersRulesAndMountsNothing() throws IOException {
        String apart =
                "'affinity':{'podAntiAffinity':{'required':[{'labelSelector':{'matchLabels':{'app':'etcd'}}}]}},";

        JsonNode spec = JSON.readTree(pods(apart, Templates.PLAIN).probe("probe", "console"))
                .get("spec");

        assertThat(spec.findValuesAsText("claimName")).containsExactly("data-etcd-1");
        assertThat(spec.toString()).doesNotContain("nodeName", "volumeMounts");
        assertThat(spec.findValues("matchExpressions"))
                .map(rules -> rules.at("/0/operator").asText() + rules.at("/0/values"))
                .containsExactly("NotIn[\"etcd-1\"]", "In[\"etcd-0\",\"etcd-2\"]");
    }

    @Test
    void bindsAClaimAwayFromTheOtherMembersIfTheyMustBeSpread() throws IOException {
        String spread =
                "'topologySpreadConstraints':[{'topologyKey':'zone','labelSelector':{'matchLabels':{'app':'etcd'}}}],";

        JsonNode terms =
                helper(pods(spread, Templates.PLAIN).on(Optional.empty())).at("/spec/affinity/podAntiAffinity");

        assertThat(terms.findValuesAsText("topologyKey")).containsExactly("zone", "zone");
        assertThat(terms.findValuesAsText("operator")).containsExactly("NotIn", "In");
    }

    /** The member has a limit of 1Gi, and a quota is divided by four. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                                                                 | 1024Mi 1Mi 32Mi 1Mi
            {'spec':{'limits':[{'min':{'memory':'50M'}}]}}                                     | 1024Mi 48Mi 48Mi 48Mi
            {'spec':{'limits':[{'maxLimitRequestRatio':{'memory':'2500m'}}]}}                  | 1024Mi 410Mi 32Mi 13Mi
            {'spec':{'limits':[{'type':'Pod','max':{'memory':'1Gi'}}]}}                        | 992Mi 1Mi 32Mi 1Mi
            {'status':{'hard':{'limits.memory':'4Gi'},'used':{'limits.memory':'3221225472'}}} | 224Mi 1Mi 32Mi 1Mi
            """)
    void fitsItsContainersToTheNamespace(String policy, String limitsAndRequests) throws IOException {
        TemporaryPods pods = pods("", Templates.PLAIN + ",'resources':{'limits':{'memory':'1Gi'}}");
        var resources = new PodResources(List.of(Templates.json(policy)), 4, List.of());

        JsonNode pod = helper(new TemporaryPods(pods.source(), pods.template(), resources, pods.node()));

        assertThat(pod.findValues("resources"))
                .flatMap(each -> List.of(
                        each.at("/limits/memory").asText(),
                        each.at("/requests/memory").asText()))
                .containsExactly(limitsAndRequests.split(" "));
    }

    @Test
    void leavesTheQuotaOfAMissingMemberFree() throws IOException {
        JsonNode member = pods("", Templates.PLAIN + ",'resources':{'limits':{'memory':'1Gi'}}")
                .template();
        var quota = List.of(Templates.json(
                "{'status':{'hard':{'limits.memory':'4Gi','pods':'4'},'used':{'limits.memory':'2Gi','pods':'3'}}}"));
        var one = new PodResources(quota, 4, List.of(member));

        assertThat(one.of(member.findValue("resources"), true)
                        .at("/limits/memory")
                        .asText())
                .isEqualTo("224Mi");
        assertThat(one.admitsAwaited()).isTrue();
        assertThat(new PodResources(quota, 4, List.of(member, member)).admitsAwaited())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                                                                                     | true
            {'scopes':['NotTerminating','BestEffort']}                                                             | true
            {'scopes':['Terminating']}                                                                             | false
            {'scopes':['NotBestEffort']}                                                                           | false
            {'scopes':['CrossNamespacePodAffinity']}                                                               | false
            {'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'In','values':['a']}]}}    | true
            {'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'In','values':['b']}]}}    | false
            {'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'NotIn','values':['a']}]}} | false
            {'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'DoesNotExist'}]}}         | false
            """)
    void aQuotaCountsAMemberOnlyIfAllItsScopesMatch(String spec, boolean counted) throws IOException {
        PodTemplate template =
                pods("", Templates.PLAIN, "'priorityClassName':'a',").source();

        assertThat(QuotaScope.of(template).isCountedBy(Templates.json("{'spec':" + spec + "}")))
                .isEqualTo(counted);
    }

    @Test
    void expandsASubPathForTheMember() throws IOException {
        JsonNode mounts = helper("", withSubPath("metadata.name")).at("/spec/containers/0/volumeMounts");

        assertThat(mounts.findValuesAsText("subPath")).containsExactly("of-etcd-1", "of-etcd-1");
        assertThat(mounts.findValues("subPathExpr")).isEmpty();
    }

    @Test
    void refusesASubPathThatOnlyTheKubeletKnows() {
        assertThatThrownBy(() -> helper("", withSubPath("spec.nodeName"))).hasMessageContaining("subPathExpr of-$(ME)");
    }

    private static String withSubPath(String field) {
        return Templates.PLAIN.replace("'mountPath'", "'subPathExpr':'of-$(ME)','mountPath'")
                + ",'env':[{'name':'ME','valueFrom':{'fieldRef':{'fieldPath':'%s'}}}]".formatted(field);
    }

    private static JsonNode helper(String pod, String container) throws IOException {
        return helper(pods(pod, container));
    }

    private static JsonNode helper(TemporaryPods pods) throws IOException {
        return JSON.readTree(pods.helper("helper", "console", ShellCommand.reads("true"), Optional.empty()));
    }

    private static TemporaryPods pods(String pod, String container) throws IOException {
        return pods(pod, container, pod);
    }

    private static TemporaryPods pods(String pod, String container, String admitted) throws IOException {
        String template = Templates.template(pod, container);
        var source = new PodTemplate(
                Templates.definition("Parallel", template),
                JSON.readTree(Templates.statefulSet("Parallel", template)),
                JSON.readTree(Templates.template(admitted, container)),
                "etcd-1");
        return new TemporaryPods(
                source, source.asAdmitted(), new PodResources(List.of(), 1, List.of()), Optional.of("node1"));
    }
}
