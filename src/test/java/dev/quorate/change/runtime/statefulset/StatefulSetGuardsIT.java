package dev.quorate.change.runtime.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.LocalClusterHosts;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.Chart;
import dev.quorate.testing.hosts.HelmRelease;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What a repair refuses, and how it stops and starts pods. The tests share one release, and each undoes its change. */
@Tag("hosts")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StatefulSetGuardsIT {
    private static final String PODS = "{range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.finalizers};{end}";

    @TempDir
    private static Path home;

    private static StatefulSetNode node;
    private static HelmRelease release;

    @BeforeAll
    static void install() {
        node = StatefulSetNode.start();
        release = new HelmRelease(node, Chart.GUIDE);
        release.install(3, Map.of("GOMAXPROCS", "1"));
        patch("{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}");
        adopt("shop", node.kubeconfig(), StatefulSetNode.HELPER_IMAGE);
    }

    @AfterAll
    static void remove() {
        release.close();
    }

    @Test
    void refusesAStatefulSetOfAnOperator() {
        patch("""
                {"metadata":{"ownerReferences":[{"apiVersion":"example.com/v1","kind":"EtcdCluster","name":"main","uid":"1"}]}}""");
        try {
            assertRefused("member replace etcd-1 shop --yes", "belongs to EtcdCluster main");
        } finally {
            patch("{\"metadata\":{\"ownerReferences\":null}}");
        }
    }

    @Test
    void refusesAHookThatRemovesTheMember() {
        String hook = "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"etcd\",\"lifecycle\":%s}]}}}}";
        patch(hook.formatted("{\"preStop\":{\"exec\":{\"command\":[\"sh\",\"-c\",\"etcdctl member remove $ID\"]}}}"));
        try {
            assertRefused("cluster restart shop --yes", "the preStop hook of the StatefulSet removes a member");
        } finally {
            patch(hook.formatted("null"));
        }
    }

    @Test
    void namesTheContextAndHowToPauseArgo() {
        patch("""
                {"metadata":{"annotations":{"argocd.argoproj.io/tracking-id":"search:apps/StatefulSet:search/etcd"}},
                 "spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"}}}""");
        Program.Result plan = run("member replace etcd-1 shop --dry-run");
        patch("""
                {"metadata":{"annotations":{"argocd.argoproj.io/tracking-id":null}},
                 "spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}}""");

        assertThat(plan.status()).as(plan.text()).isZero();
        assertThat(plan.text())
                .contains("of context " + release.kubectl("config", "current-context"))
                .contains("argocd app set search --sync-policy none", "its retention policy would delete the claims");
    }

    @Test
    void namesAMissingPermission() throws IOException {
        release.kubectl(
                "create",
                "role",
                "reader",
                "--verb=get,list,create,delete",
                "--resource=pods,pods/exec,pods/log,pods/portforward,statefulsets,persistentvolumeclaims,services,events,secrets,configmaps");
        release.kubectl("create", "rolebinding", "reader", "--role=reader", "--user=reader");
        Path kubeconfig = Files.writeString(
                home.resolve("reader"),
                Files.readString(node.kubeconfig()).replace("\n  user:\n", "\n  user:\n    as: reader\n"));
        adopt("reader", kubeconfig, StatefulSetNode.HELPER_IMAGE);

        assertRefused("member replace etcd-1 reader --yes", "you are not permitted to patch pods");
    }

    @Test
    void refusesAHelperImageThatCannotRun() {
        adopt(
                "shell-less",
                node.kubeconfig(),
                release.field("statefulset/etcd", "{.spec.template.spec.containers[0].image}"));

        assertRefused("member replace etcd-1 shell-less --yes", "--helper-image");
    }

    @Test
    void keepsAStoppedPodWhenSomebodyScalesDown() throws Exception {
        try (var hosts = hosts();
                var open = hosts.open(known().spec())) {
            Node last = known().layouts(open::of).getLast().node();
            last.services().stop(last.service());
            release.kubectl("scale", "statefulset/etcd", "--replicas=2");

            assertThatThrownBy(() -> last.services().start(last.service())).hasMessageContaining("scaled to 2");
            assertThat(release.field("pod/etcd-2", "{.metadata.finalizers}")).contains(MemberPod.HOLD);

            release.kubectl("scale", "statefulset/etcd", "--replicas=3");
            last.services().start(last.service());
        }
        release.awaitReady();
    }

    @Test
    void startsAStatefulSetThatIsScaledToZero() {
        release.kubectl("scale", "statefulset/etcd", "--replicas=0");
        Waits.await("no pods").until(() -> release.field("pods", "{.items[*].metadata.name}"), String::isEmpty);

        Program.Result result = run("cluster up shop --yes");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(release.field("statefulset/etcd", "{.spec.replicas}")).isEqualTo("3");
        release.awaitReady();
    }

    /** Without its path, the gateway answers for a Kubernetes that has another StatefulSet of that name. */
    @Test
    void readsFromAServerThatHasAPath() throws Exception {
        Path other = Files.createDirectories(
                home.resolve("other/apps/v1/namespaces/%s/statefulsets".formatted(release.namespace())));
        Files.writeString(other.resolve("etcd"), "{\"metadata\":{\"uid\":\"other\"}}\n");
        int port = TestPorts.next("127.0.0.1");
        LoggedProcess gateway = LoggedProcess.start(
                new ProcessBuilder(
                        "kubectl",
                        "--kubeconfig=" + node.kubeconfig(),
                        "proxy",
                        "--port=" + port,
                        "--api-prefix=/k8s/a/",
                        "--reject-paths=^$",
                        "--www=" + home.resolve("other"),
                        "--www-prefix=/apis/"),
                home.resolve("gateway.log"));
        try {
            gateway.await("the gateway")
                    .until(() -> Files.readString(gateway.log()).contains("Starting to serve"));
            String config = Files.readString(node.kubeconfig())
                    .replaceFirst("server: .*", "server: http://127.0.0.1:%d/k8s/a".formatted(port));
            adopt("behind", Files.writeString(home.resolve("behind"), config), StatefulSetNode.HELPER_IMAGE);

            assertThat(run("recover behind").text()).contains("behind: healthy");
        } finally {
            gateway.process().destroyForcibly().waitFor();
        }
    }

    @Test
    void recoversASubPathDespiteAQuotaForOtherPods() throws Exception {
        try (var parts = new HelmRelease(node, Chart.GUIDE)) {
            parts.setValues("subPathExpr=$(HOSTNAME),readinessFailures=2");
            parts.install(3, Map.of("GOMAXPROCS", "1"));
            parts.makeOrdered();
            parts.create("""
                    {'apiVersion':'v1','kind':'ResourceQuota','metadata':{'name':'batch'},'spec':{'hard':{'pods':'0'},
                    'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'In','values':['batch']}]}}}""");
            adopt("parts", parts, node.kubeconfig(), StatefulSetNode.HELPER_IMAGE);
            assertThat(run("put kept 1 --cluster parts").status()).isZero();
            parts.deleteWithClaims(List.of("etcd-0", "etcd-2"));
            Waits.await("the end of the claim")
                    .until(() -> parts.field(parts.claim("etcd-2"), "{.metadata.name}"), String::isEmpty);

            try (var hosts = hosts();
                    var open = hosts.open(known("parts").spec())) {
                Host preview = ReadOnlyHost.beforeChange(open.of(known("parts").member("etcd-2")));
                assertThatThrownBy(() -> preview.run(ShellCommand.reads("true")))
                        .hasMessageContaining("is missing");
            }
            assertThat(parts.field(parts.claim("etcd-2"), "{.metadata.name}")).isEmpty();

            Program.Result result = run("recover force-new-cluster parts --yes; get kept --cluster parts");
            assertThat(result.status()).as(result.text()).isZero();
            assertThat(result.output()).contains("kept\n1");
        }
    }

    @Test
    void listsWhatItMayNotReadAsNotChecked() throws IOException {
        try (var only = new HelmRelease(node, Chart.GUIDE)) {
            only.install(1, Map.of("GOMAXPROCS", "1"));
            String rest = "pods,pods/exec,pods/log,pods/portforward,statefulsets,events,secrets,configmaps";
            only.kubectl("create", "role", "few", "--verb=get,list,create,delete,patch", "--resource=" + rest);
            only.kubectl("create", "rolebinding", "few", "--role=few", "--user=few");
            Path kubeconfig = Files.writeString(
                    home.resolve("few"),
                    Files.readString(node.kubeconfig()).replace("\n  user:\n", "\n  user:\n    as: few\n"));
            adopt("only", only, kubeconfig, StatefulSetNode.HELPER_IMAGE);

            assertThat(run("recover only").text()).contains("not checked on etcd-0: whether its volume was replaced");

            only.kubectl("create", "role", "claims", "--verb=get,list", "--resource=persistentvolumeclaims");
            only.kubectl("create", "rolebinding", "claims", "--role=claims", "--user=few");
            assertThat(run("cluster restart only --allow-outage --dry-run").text())
                    .contains(
                            "may not list ResourceQuotas",
                            "may not list Services",
                            "the SELinux level of etcd-0 cannot be read");
        }
    }

    /** The deletion of a claim cannot be undone. */
    @Test
    @Order(Integer.MAX_VALUE)
    void keepsAPodWhoseClaimWasDeleted() {
        release.kubectl("delete", "persistentvolumeclaim", "etcd-data-etcd-1", "--wait=false");

        assertRefused("member replace etcd-1 shop --yes", "somebody has deleted the claim etcd-data-etcd-1");
    }

    private static void assertRefused(String line, String reason) {
        String pods = release.field("pods", PODS);

        Program.Result result = run(line);

        assertThat(result.text()).contains(reason);
        assertThat(result.status()).isNotZero();
        assertThat(release.field("pods", PODS)).isEqualTo(pods);
    }

    private static void adopt(String name, Path kubeconfig, String helperImage) {
        adopt(name, release, kubeconfig, helperImage);
    }

    private static void adopt(String name, HelmRelease installed, Path kubeconfig, String helperImage) {
        Program.Result result = run("cluster adopt %s --kubeconfig %s --namespace %s --helper-image %s"
                .formatted(name, kubeconfig, installed.namespace(), helperImage));
        assertThat(result.status()).as(result.text()).isZero();
    }

    private static void patch(String patch) {
        release.kubectl("patch", "statefulset/etcd", "--patch=" + patch);
    }

    private static Program.Result run(String line) {
        return HostedCluster.console(home).with("PATH", System.getenv("PATH")).run("-c", line);
    }

    private static StateDirectory state() {
        return new StateDirectory(home.resolve("quorate"));
    }

    private static KnownCluster known() {
        return known("shop");
    }

    private static KnownCluster known(String name) {
        return KnownCluster.of(ClusterFile.read(new ClusterDirectory(state().cluster(name)).file()), state());
    }

    private static LocalClusterHosts hosts() {
        return new LocalClusterHosts(state(), Sleeper.real(), (_, _) -> Optional.empty(), _ -> {
            throw new AssertionError("a StatefulSet has no SSH hosts");
        });
    }
}
