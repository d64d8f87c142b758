package dev.quorate.cluster.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.StatefulSetSpec;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatefulSetDefinitionTest {

    private FakeKubectl api;

    @BeforeEach
    void install(@TempDir Path directory) {
        api = new FakeKubectl(directory).withStatefulSet(FakeKubectl.GUIDE);
    }

    private static String withContainer(String fields) {
        return """
                {"metadata": {"name": "etcd", "namespace": "shop", "uid": "u1"}, "spec": {"serviceName": "peers", "template": {"spec": {
                 "volumes": [{"name": "files", "configMap": {"name": "files"}}],
                 "containers": [{"name": "etcd", "volumeMounts": [{"name": "files", "mountPath": "/files"}], %s}]}}}}""".formatted(fields);
    }

    @Test
    void resolvesTheSettingsOfAPodWithoutReadingASecret() throws Exception {
        StatefulSetDefinition found = api.find();

        assertThat(found.spec().container()).isEqualTo("server");
        assertThat(found.settings("etcd-1").get(Setting.INITIAL_ADVERTISE_PEER_URLS))
                .contains("http://etcd-1.peers:2380");
        assertThat(found.claimMounts("etcd-1"))
                .extracting(StatefulSetDefinition.ClaimMount::claim)
                .containsExactly("data-etcd-1");
        assertThat(new PodUrls(found).endpoint("etcd-1")).isEqualTo(new Endpoint("https://etcd-1.peers:2379"));
        assertThat(api.calls()).containsExactly("--context=prod --namespace=shop get statefulsets --output=json");
    }

    @Test
    void findsDataThatIsDeletedWithItsPod() throws Exception {
        assertThat(api.find().temporaryDirectories("etcd-0")).isEmpty();

        api.withStatefulSet(withContainer("\"command\": [\"etcd\", \"--data-dir=/files/data\"]")
                .replace("\"configMap\": {\"name\": \"files\"}", "\"emptyDir\": {}"));

        assertThat(api.find().temporaryDirectories("etcd-0")).containsExactly(Path.of("/files/data"));
    }

    @Test
    void readsAScriptAndVariablesFromConfigMaps() throws Exception {
        api.withStatefulSet(
                        withContainer(
                                "\"command\": [\"sh\", \"/files/start\"], \"envFrom\": [{\"configMapRef\": {\"name\": \"files\"}}]"))
                .with(
                        "configmap-files",
                        "{\"data\": {\"ETCD_DATA_DIR\": \"/var/etcd\", \"start\": \"exec etcd --name m-${HOSTNAME}\"}}");

        NodeSettings settings = api.find().settings("etcd-0");

        assertThat(settings.get(Setting.NAME)).contains("m-etcd-0");
        assertThat(settings.get(Setting.DATA_DIR)).contains("/var/etcd");
    }

    @Test
    void appliesWhatTheScriptsOfBitnamisImageDo() throws Exception {
        api.withStatefulSet(withContainer("""
                "env": [{"name": "ETCD_DATA_DIR", "value": "/ignored"},
                 {"name": "ETCD_ROOT_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "root", "key": "password"}}}]"""));

        assertThat(api.find().settings("etcd-0").get(Setting.DATA_DIR)).contains("/bitnami/etcd/data");
    }

    @Test
    void asksForTheNameIfSeveralRunEtcd() {
        api.with(
                "statefulsets",
                "{\"items\": [%s, %s]}"
                        .formatted(
                                FakeKubectl.GUIDE,
                                FakeKubectl.GUIDE.replace("\"name\": \"etcd\"", "\"name\": \"events\"")));

        assertThatThrownBy(api::find)
                .hasMessage("several StatefulSets in namespace shop of context prod run etcd: etcd, events");
    }

    @Test
    void refusesAStatefulSetOfTheSameNameInAnotherKubernetes() throws Exception {
        StatefulSetSpec saved = api.find().spec();
        api.withStatefulSet(FakeKubectl.GUIDE.replace("u1", "u2"));

        assertThatThrownBy(() -> StatefulSetDefinition.read(saved, api.kubectl()))
                .hasMessageContaining("is not the one that was saved");
    }

    @Test
    void aStatefulSetThatCannotBeReadIsNotReportedAsMissing() throws Exception {
        StatefulSetSpec saved = api.find().spec();
        api.with("statefulset-etcd.error", "Error from server (Forbidden): statefulsets.apps \"etcd\" is forbidden");

        assertThatThrownBy(() -> StatefulSetDefinition.read(saved, api.kubectl()))
                .hasMessageStartingWith("cannot read statefulset etcd in namespace shop of context prod")
                .satisfies(failure -> assertThat(KubectlProblem.of(failure)).contains(KubectlProblem.FORBIDDEN));
    }

    @Test
    void aRouteKeepsAnyContextAndFileName() {
        var spec = new StatefulSetSpec(
                Optional.of(Path.of("/my files/100%20")),
                "arn:aws/a b uid=x",
                "shop",
                "etcd",
                Optional.of("u1"),
                "etcd",
                StatefulSetSpec.DEFAULT_HELPER_IMAGE);

        assertThat(StatefulSetSpec.ofRoute(spec.route())).isEqualTo(spec);
    }
}
