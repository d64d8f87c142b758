package dev.quorate.feature.data.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.format.kubernetes.KubeSamples;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kube restore} on values that a real API server wrote, which are deleted as Kubernetes does it. etcdctl is the judge. */
class KubeRestoreIT {

    /** Without a UID, so that Quorate does not ask the kubectl of whoever runs the tests. */
    private static final String KUBE_SYSTEM = "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{}}";

    private static final String TERMINATING = ",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"";

    private static EtcdCluster etcd;
    private static EtcdClient client;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_6).start();
        client = new GrpcClients().connect(etcd.longTimeoutSettings());
    }

    @AfterAll
    static void stop() {
        client.close();
        etcd.close();
    }

    @BeforeEach
    void fill() {
        client.keys().delete(new DeleteRequest(KeyRange.all(), false));
        client.keys().compact(put("namespaces/shop", object("Namespace", "shop", "")), false);
        KubeSamples.all().forEach(sample -> client.keys().put(PutRequest.of(sample.key(), sample.value())));
        put("configmaps/shopping/other", object("ConfigMap", "other", ""));
    }

    @Test
    void restoresADeletedNamespaceAndTouchesNothingElse() {
        String before = stored("/registry/");
        program().runCommand("put /registry/events/shop/pulled x --ttl 600");
        deleteShop();
        long later = put("namespaces/zoo", object("Namespace", "zoo", ""));

        Program.Result restored = program().runCommand("kube restore --namespace shop --yes");

        assertThat(restored.output())
                .contains("widgets.example.com/blue", "encrypted by aescbc")
                .endsWith("\n11 objects restored\n");
        assertThat(String.join("\n", restored.error()))
                .contains("had a lease, as events do: 1 object")
                .doesNotContain("warning");
        assertThat(get("namespaces/zoo").modRevision()).isEqualTo(later);
        delete("namespaces/zoo");
        assertThat(stored("/registry/")).isEqualTo(before);
    }

    @Test
    void changesNothingWithoutAYesAndCanBeUndone() {
        deleteShop();
        String deleted = stored("/registry/");

        assertThat(program().runCommand("kube restore -n shop --dry-run").output())
                .contains("secrets/db, create");
        program().commandFails("kube restore -n shop");
        assertThat(stored("/registry/")).isEqualTo(deleted);

        program().commandSucceeds("kube restore ns/shop --yes");
        assertThat(program().runCommand("kube restore -n shop --yes").output()).isEqualTo("0 objects restored\n");
        program().commandSucceeds("kv revert --last --yes");
        assertThat(stored("/registry/")).isEqualTo(deleted);
    }

    @Test
    void replacesWhatHasChangedOnlyIfAsked() {
        long before = put("configmaps/shop/a", object("ConfigMap", "old", ""));
        put("configmaps/shop/a", object("ConfigMap", "new", ""));
        put("configmaps/shop/later", object("ConfigMap", "later", ""));
        delete("secrets/shop/db");

        assertThat(program()
                        .runCommand("kube restore -n shop --yes --rev " + before)
                        .output())
                .endsWith("\n1 object restored\n");
        assertThat(stored("/registry/configmaps/shop/a")).contains("new");
        program().runCommand("kube restore -n shop --yes --overwrite --rev " + before);

        assertThat(stored("/registry/configmaps/shop/"))
                .contains("old", "later")
                .doesNotContain("new");
    }

    @Test
    void restoresANamespaceThatIsStillTerminatingButNotFromThatState() {
        long marked = put("namespaces/shop", object("Namespace", "shop", TERMINATING));
        delete("pods/shop/web");

        assertThat(program()
                        .runCommand("kube restore -n shop --yes --rev " + marked)
                        .error()
                        .getFirst())
                .endsWith("is being deleted with --rev " + marked);
        assertThat(program().runCommand("kube restore -n shop --yes").output()).endsWith("\n2 objects restored\n");
        assertThat(stored("/registry/namespaces/shop")).doesNotContain("deletionTimestamp");
    }

    @Test
    void pointsFromADeletedObjectToItsRevisionAlsoIfItWasTheLastOfItsResource() {
        String before = stored("/registry/secrets/");
        long deleted = delete("secrets/shop/db");
        delete("pods/shop/web");

        assertThat(program().runCommand("kube get secret/db -n shop").error())
                .containsExactly(
                        "Error: secret/db not found: it was deleted",
                        "Hint: to see the object, add --rev %d; to restore it, run kube restore secret/db -n shop"
                                .formatted(deleted - 1));
        assertThat(program()
                        .runCommand("kube get secret/db -n shop --rev " + (deleted - 1))
                        .output())
                .contains("kind: Secret");
        assertThat(program().runCommand("kube restore secret/db -n shop --yes").output())
                .endsWith("\n1 object restored\n");
        assertThat(stored("/registry/secrets/")).isEqualTo(before);
        assertThat(stored("/registry/pods/")).isEmpty();
    }

    @Test
    void afterACompactionNamesTheSnapshotsThatHaveIt() {
        String before = stored("/registry/");
        program().runCommand("connect " + etcd.endpoints().getFirst().text() + " --save prod");
        Program prod = new Program(home);
        Path directory = home.resolve("clusters/prod/snapshots");
        assertThat(prod.run("snapshot", "save", "--context", "prod").status()).isZero();
        String good = directory.toFile().list((_, name) -> name.endsWith(".db"))[0];
        long last = deleteShop();
        prod.run("snapshot", "save", directory.resolve("late.db").toString(), "--context", "prod");
        client.keys().compact(last, true);

        for (String source : List.of("", " --rev " + (last - 2))) {
            assertThat(prod.run(("kube restore -n shop --context prod" + source).split(" "))
                            .error()
                            .getLast())
                    .isEqualTo(
                            "Hint: restore from a snapshot that contains it: kube restore --namespace shop --snapshot "
                                    + good);
        }
        assertThat(prod.run(("kube restore -n shop --yes --context prod --snapshot " + good).split(" "))
                        .status())
                .isZero();
        assertThat(stored("/registry/")).isEqualTo(before);
    }

    @Test
    void restoresTheObjectsOfATime() {
        String before = stored("/registry/");
        program().runCommand("connect " + etcd.endpoints().getFirst().text() + " --save prod");
        Program prod = new Program(home);
        prod.run("snapshot", "save", "--context", "prod");
        Instant time = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        Waits.await("a later second").until(() -> Instant.now().isAfter(time.plusSeconds(1)));
        prod.run("snapshot", "save", "--context", "prod"); // shows that nothing was written around that time
        deleteShop();

        Program.Result restored =
                prod.run("kube", "restore", "-n", "shop", "--at", time.toString(), "--context", "prod", "--yes");

        assertThat(restored.status()).as(restored.toString()).isZero();
        assertThat(stored("/registry/")).isEqualTo(before);
    }

    @Test
    void writesOwnersBeforeWhatTheyOwnAndTheNamespaceLast() {
        String owned = ",\"ownerReferences\":[{\"uid\":\"owner\",\"kind\":\"StatefulSet\",\"name\":\"owner\"}]";
        put("statefulsets/shop/owner", object("StatefulSet", "owner", ""));
        IntStream.range(0, 120).forEach(i -> put("configmaps/shop/c" + i, object("ConfigMap", "c" + i, owned)));
        deleteShop();

        program().runCommand("kube restore -n shop --yes");

        assertThat(List.of("statefulsets/shop/owner", "configmaps/shop/c99", "configmaps/shop/c0", "namespaces/shop"))
                .map(path -> get(path).modRevision())
                .isSorted();
        assertThat(revisions("/registry/")).doesNotHaveDuplicates();

        delete("statefulsets/shop/owner");
        delete("configmaps/shop/c1");
        assertThat(program()
                        .runCommand("kube restore cm/c1 -n shop --dry-run")
                        .error()
                        .getFirst())
                .contains("Kubernetes will delete configmaps/c1 again", "kube restore StatefulSet/owner -n shop --rev");
    }

    @Test
    void warnsOfWhatTheObjectsNeedFromOutsideTheirNamespace() {
        deleteShop();
        delete("apiextensions.k8s.io/customresourcedefinitions/widgets.example.com");
        put("limitranges/other/limits", "k8s:enc:aescbc:v1:key2:...");
        client.keys()
                .put(PutRequest.of(
                        Bytes.of("/registry/services/specs/other/web"),
                        KubeSamples.of("services/specs/shop/web").value()));

        assertThat(program().runCommand("kube restore -n shop --dry-run").errorText())
                .contains(
                        "kube restore crd/widgets.example.com --rev",
                        "these limitranges are encrypted by aescbc with key1, unlike the existing ones",
                        "which is now used by services/web in other");
    }

    @Test
    void warnsThatARestoredNodePortIsNotReservedAtOnce() {
        String service =
                "{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{},\"spec\":{\"ports\":[{\"nodePort\":32207}]}}";
        long before = put("services/specs/shop/open", service);
        put("services/specs/shop/open", service + " ");

        assertThat(program()
                        .runCommand("kube restore svc/open -n shop --dry-run --rev " + before)
                        .errorText())
                .as("the Service still has the port")
                .doesNotContain("warning");
        deleteShop();
        assertThat(program().runCommand("kube restore -n shop --yes").errorText())
                .contains("warning: Kubernetes needs up to 3 minutes to reserve the restored node ports (32207)");
    }

    @Test
    void warnsOfOwnersThatDoNotComeBackWithTheNamespace() {
        for (String name : List.of("kept", "gone", "again")) {
            String owned =
                    ",\"ownerReferences\":[{\"apiVersion\":\"example.com/v1\",\"kind\":\"Tenant\",\"name\":\"%s\",\"uid\":\"%1$s\"}]"
                            .formatted(name);
            put("example.com/tenants/" + name, object("Tenant", name, ""));
            put("configmaps/shop/" + name, object("ConfigMap", "of-" + name, owned));
        }
        deleteShop();
        delete("example.com/tenants/gone");
        put("example.com/tenants/again", object("Tenant", "other", ""));

        assertThat(program().runCommand("kube restore -n shop --dry-run").errorText())
                .contains(
                        "delete configmaps/gone again",
                        "delete configmaps/again again",
                        "kube restore Tenant.example.com/gone")
                .doesNotContain("configmaps/kept");
    }

    @Test
    void asksForARestartIfLeasesAreEncryptedAndFailsIfObjectsDisappear() throws Exception {
        put("namespaces/kube-system", KUBE_SYSTEM);
        put("leases/kube-system/kube-scheduler", "k8s:enc:aescbc:v1:key1:...");
        deleteShop();
        assertThat(program().runCommand("kube restore -n shop --dry-run").errorText())
                .contains("restart every kube-controller-manager before you continue");

        Program.Result unattended = program().runCommand("kube restore -n shop --yes");
        assertThat(unattended.status()).isOne();
        assertThat(unattended.errorText()).contains("--controllers-restarted");
        assertThat(stored("/registry/secrets/shop/")).isEmpty();

        var restore = CompletableFuture.supplyAsync(
                () -> program().runCommand("kube restore -n shop --yes --controllers-restarted"));
        Waits.await("the namespace, which is written last")
                .ignoreException(NoSuchElementException.class)
                .until(() -> get("namespaces/shop").version() == 1);
        delete("secrets/shop/db");
        delete("limitranges/shop/limits");
        put("limitranges/shop/limits", "k8s:enc:aescbc:v1:key1:another");

        assertThat(restore.get().status()).isOne();
        assertThat(restore.get().output()).endsWith("\n9 objects restored\n");
        assertThat(restore.get().error()).contains("deleted again: secrets/db", "deleted again: limitranges/limits");
    }

    @Test
    void failsIfAnEncryptedObjectIsReplacedWhileOthersAreStillWritten() throws Exception {
        put("namespaces/kube-system", KUBE_SYSTEM);
        IntStream.range(0, 300).forEach(each -> put("secrets/shop/later" + each, "k8s:enc:aescbc:v1:key1:later"));
        deleteShop();

        var restore = CompletableFuture.supplyAsync(
                () -> program().runCommand("kube restore -n shop --yes --controllers-restarted"));
        Waits.await("the first encrypted object")
                .pollInterval(Duration.ofMillis(5))
                .ignoreException(NoSuchElementException.class)
                .until(() -> get("limitranges/shop/limits").version() == 1);
        delete("limitranges/shop/limits");
        put("limitranges/shop/limits", "k8s:enc:aescbc:v1:key1:another");

        assertThat(restore.get().error()).contains("deleted again: limitranges/limits");
    }

    @Test
    void otherCommandsGiveEachObjectItsOwnRevisionBelowAnyPrefix() {
        KubeSamples.all()
                .forEach(sample -> client.keys()
                        .put(PutRequest.of(Bytes.of("/other" + sample.key().text()), sample.value())));
        int count = revisions("/other/").size();
        Path file = home.resolve("keys.json");
        program().commandSucceeds("kv export /other/ " + file);
        program().commandSucceeds("del /other/ --prefix --yes");

        for (String line : List.of("kv revert --last", "kv revert --last", "kv import " + file)) {
            long before = put("mark", "");
            program().commandSucceeds(line + " --yes");
            assertThat(put("mark", "") - before - 1).as(line).isEqualTo(count);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', '', does not show the version",
        "v1.34.3, '', '', temporary Lease",
        "v1.99.0, v1.34.3, '', not checked for Kubernetes 1.99",
        "'', v1.34.3, v1.33.0, temporary Lease",
        "'', v1.9.0, '', not checked for Kubernetes 1.9",
        "'', v1.34.3, v1.99.0, restart every",
        "'', '', v1.31.2+k3s1, temporary Lease"
    })
    void usesTheLeaseOnlyOnVersionsThatWereChecked(String pod, String kubeadm, String kubelet, String notice) {
        String with = "{\"apiVersion\":\"v1\",\"kind\":\"Any\",";
        put("namespaces/kube-system", KUBE_SYSTEM);
        put("leases/kube-system/kube-scheduler", object("Lease", "lease", ""));
        put(
                "pods/kube-system/kube-controller-manager-a",
                with + "\"spec\":{\"containers\":[{\"image\":\"r:5000/kube-controller-manager:" + pod + "\"}]}}");
        put(
                "configmaps/kube-system/kubeadm-config",
                with + "\"data\":{\"ClusterConfiguration\":\"kubernetesVersion: " + kubeadm + "\"}}");
        put("minions/node1", with + "\"status\":{\"nodeInfo\":{\"kubeletVersion\":\"" + kubelet + "\"}}}");
        long before = delete("pods/shop/web") - 1;

        assertThat(program()
                        .runCommand("kube restore -n shop --dry-run --rev " + before)
                        .errorText())
                .contains(notice);
    }

    @Test
    void refusesWhatItCannotRestore() {
        program().runCommand("put /registry/events/shop/pulled x --ttl 600");
        long before = put("configmaps/shop/a", object("ConfigMap", "a", ""));
        assertThat(program().runCommand("kube restore -n shop").error().getFirst())
                .endsWith("exists and was not deleted recently");
        deleteShop();
        String deleted = stored("/registry/");

        assertThat(program()
                        .runCommand("kube restore events/pulled -n shop --yes")
                        .error()
                        .getFirst())
                .contains("had a lease");
        assertThat(program()
                        .runCommand("kube restore cm/a -n shop --yes --rev " + before)
                        .error()
                        .getLast())
                .contains("kube restore --namespace shop --rev " + before);
        assertThat(List.of("", " -n shop --rev 0", " -n shop --rev 2 --at 10:00", " -n a/b", " pods"))
                .allSatisfy(words -> assertThat(program()
                                .runCommand("kube restore --yes" + words)
                                .status())
                        .isEqualTo(128));
        assertThat(program().runCommand("kube restore -n sho --yes").status()).isEqualTo(7);
        assertThat(stored("/registry/")).isEqualTo(deleted);
    }

    /** Marks the namespace, empties it, and deletes it. */
    private static long deleteShop() {
        put("namespaces/shop", object("Namespace", "shop", TERMINATING));
        client.keys().range(RangeRequest.of(KeyRange.all())).keyValues().stream()
                .map(each -> each.key().text().replaceFirst("(/shop/).*", "$1"))
                .filter(key -> key.endsWith("/shop/"))
                .distinct()
                .forEach(key -> client.keys().delete(new DeleteRequest(KeyRange.prefix(Bytes.of(key)), false)));
        put("namespaces/shop", object("Namespace", "shop", TERMINATING + ",\"finalizers\":[]"));
        return delete("namespaces/shop");
    }

    private static String object(String kind, String uid, String more) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"%s\",\"metadata\":{\"uid\":\"%s\"%s}}".formatted(kind, uid, more);
    }

    private static long put(String path, String value) {
        return client.keys()
                .put(PutRequest.of(Bytes.of("/registry/" + path), Bytes.of(value)))
                .header()
                .revision();
    }

    private static long delete(String path) {
        return client.keys()
                .delete(new DeleteRequest(KeyRange.single(Bytes.of("/registry/" + path)), false))
                .header()
                .revision();
    }

    private static KeyValue get(String path) {
        return client.keys()
                .range(RangeRequest.of(KeyRange.single(Bytes.of("/registry/" + path))))
                .keyValues()
                .getFirst();
    }

    private static List<Long> revisions(String prefix) {
        return client.keys().range(RangeRequest.of(KeyRange.prefix(Bytes.of(prefix)))).keyValues().stream()
                .map(KeyValue::modRevision)
                .toList();
    }

    private String stored(String prefix) {
        String etcdctl =
                EtcdBinaries.etcd(EtcdBinaries.V3_6).resolveSibling("etcdctl").toString();
        return Shell.run(
                home,
                List.of(etcdctl, "--endpoints", etcd.endpoints().getFirst().text(), "get", "--prefix", prefix));
    }

    private Program program() {
        return new Program(home).withEndpoints(etcd.endpoints().getFirst().text());
    }
}
