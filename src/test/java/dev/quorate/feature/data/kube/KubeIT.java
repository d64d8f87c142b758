package dev.quorate.feature.data.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.format.kubernetes.KubeSamples;
import dev.quorate.kernel.output.RawText;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code kube} commands and {@code get} on values that a real API server wrote. */
class KubeIT {
    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_6).start();
        try (EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            KubeSamples.all().forEach(sample -> client.keys().put(PutRequest.of(sample.key(), sample.value())));
        }
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @Test
    void countsByResourceUnderTheNamesOfKubectl() {
        KeyValue pod = KubeSamples.of("pods/shop/web");

        assertThat(program().runCommand("kube ls -w json").output())
                .contains(
                        "{\"resource\":\"pods\",\"objects\":1,\"size\":"
                                + (pod.key().length() + pod.value().length()),
                        "\"nodes\"",
                        "\"services\"");
        assertThat(program().runCommand("kube ls -n shop").output())
                .containsPattern("widgets.example.com, 1, .*, custom")
                .containsPattern("limitranges, .*1 encrypted")
                .doesNotContain("nodes");
        assertThat(program().runCommand("kube ls po").output()).startsWith("shop, web, v1 Pod, ");
        assertThat(program().runCommand("kube ls pods -n sho").output()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "pods/web, Pod",
        "svc web, Service",
        "services/web, Service",
        "node/node1, Node",
        "deployment.apps/web, Deployment",
        "ingress/web, Ingress",
        "widget/blue, Widget",
        "widgets.example.com/blue, Widget",
        "crd/widgets.example.com, CustomResourceDefinition"
    })
    void findsAnObjectByTheNamesThatKubectlTakes(String object, String kind) {
        assertThat(program().runCommand("kube get -n shop " + object).output()).contains("\nkind: " + kind + "\n");
    }

    @Test
    void saysWhyThereIsNoObject() {
        assertThat(program().runCommand("kube get pods/web").error())
                .containsExactly(
                        "Error: pods/web not found", "Hint: the object is in another namespace; specify -n shop");
        assertThat(program().runCommand("kube ls pdos").error()).contains("Hint: did you mean pods?");
        assertThat(program().runCommand("kube ls --etcd-prefix /other").status())
                .isEqualTo(7);
        assertThat(program().runCommand("kube get pods").status()).isEqualTo(128);
        assertThat(program()
                        .runCommand("kube get limitranges/limits -n shop")
                        .error()
                        .getFirst())
                .endsWith("encrypted by aescbc with key1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-o json", "-w json", "-w yaml", "-w table", "-w fields"})
    void showsASecretOnlyIfAsked(String format) {
        assertThat(program().runCommand("kube get secret/db -n shop " + format).output())
                .contains("***")
                .doesNotContain("hunter2", "aHVudGVyMg");
        assertThat(program()
                        .runCommand("kube get secret/db -n shop --show-secrets " + format)
                        .output())
                .contains("aHVudGVyMg==");
    }

    @Test
    void readsASnapshotWithoutACluster() {
        String file = home.resolve("night.db").toString();
        program().runCommand("snapshot save " + file);
        Program offline = new Program(home).withEndpoints("127.0.0.1:1");

        for (String command : List.of("kube ls -n shop", "kube ls po", "kube ls widgets -n shop -w json")) {
            assertThat(offline.runCommand(command + " --snapshot " + file).output())
                    .isNotEmpty()
                    .isEqualTo(program().runCommand(command).output());
        }
        assertThat(offline.runCommand("kube get svc/web -n shop --snapshot " + file)
                        .output())
                .startsWith("apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n  namespace: shop\nspec:\n")
                .doesNotContain("status:");
        assertThat(offline.runCommand("kube get secret/db -n shop --snapshot " + file)
                        .output())
                .contains("***");
        assertThat(offline.runCommand("kube get pods/web --snapshot " + file).error())
                .contains("Hint: the object is in another namespace; specify -n shop");
    }

    @Test
    void omitsTheVersionOfAnObjectThatHasChangedSince() {
        KeyValue lease = KubeSamples.of("leases/shop/leader");
        try (EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            PutRequest put = PutRequest.of(lease.key(), lease.value());
            long revision = client.keys().put(put).header().revision();
            String get = "kube get lease/leader -n shop --rev " + revision;
            assertThat(program().runCommand(get).output()).contains("resourceVersion:", "uid:");

            client.keys().put(put);

            assertThat(program().runCommand(get).output())
                    .contains("name: leader")
                    .doesNotContain("resourceVersion:", "uid:");
            assertThat(program().runCommand(get + " -o json").output()).contains("\"resourceVersion\"");
            assertThat(program().runCommand(get + " -w json").output()).contains("\"resourceVersion\"");
        }
    }

    @Test
    void decodesOnlyAtATerminal() {
        String key = "/registry/secrets/shop/db";
        var piped = new ByteArrayOutputStream();
        Program terminal = program().atTerminal();

        program().writing(piped).run("get", key, "--print-value-only");

        assertThat(RawText.of(piped.toByteArray()))
                .isEqualTo(KubeSamples.of("secrets/shop/db").value().word() + "\n");
        assertThat(terminal.run("get", key).output()).contains("kind: Secret").doesNotContain("hunter2");
        assertThat(terminal.run("get", key, "-w", "simple").output()).contains("hunter2");
        assertThat(terminal.run("get", key, "--compat=3.5").output()).contains("password: '***'");
        assertThat(terminal.run("kv", "history", key).output()).contains("(v1 Secret, ");
        assertThat(terminal.run("kv", "diff", key, "--rev", "1").output()).contains("(v1 Secret, ");
    }

    @Test
    void findsAMasterLeaseThatNeverExpires() {
        program().runCommand("put /registry/masterleases/192.0.2.11 x --ttl 100");

        Program.Result found = program().runCommand("kube masterleases");

        assertThat(found.output()).matches("192.0.2.10, , stale: no lease, never expires\n192.0.2.11, \\d+s, live\n");
        assertThat(found.error().getLast()).endsWith(": del /registry/masterleases/192.0.2.10");
        assertThat(found.status()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "kube ls nod, nodes",
        "kube get widg, widgets.example.com/",
        "kube get po/, po/web",
        "kube get -n shop svc w, web",
        "kube get -n other pods/, ''",
        "kube get pods/web -n s, shop",
        "kube get pods/none -n s, ''",
        "every 1s kube ls pods --namespace=, --namespace=shop"
    })
    void completesResourcesObjectsAndNamespaces(String line, String expected) {
        assertThat(String.join(" ", proposals(line))).isEqualTo(expected);
    }

    private List<String> proposals(String line) {
        return Catalogs.proposals(home, etcd.settings(), KubeFeature::new, line);
    }

    private Program program() {
        return new Program(home)
                .with("ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text());
    }
}
