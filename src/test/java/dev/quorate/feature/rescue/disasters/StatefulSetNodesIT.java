package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.Program;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.Chart;
import dev.quorate.testing.hosts.HelmRelease;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs in a Kubernetes of three nodes, with its usual restrictions and with nodes that fail, while clients write. */
@Tag("hosts")
@Tag("long")
class StatefulSetNodesIT {

    private static final int MAX_ROUNDS = 8;
    private static final Pattern SHELL_LINE =
            Pattern.compile("((?:umask|kubectl) .*?)(?:; quorate (.*?))?; then run recover again");

    private static StatefulSetNode kubernetes;

    @TempDir
    private Path home;

    private Lab lab;
    private StatefulSetSite site;
    private HelmRelease release;
    private Clients clients;
    private Optional<String> poweredOff = Optional.empty();

    @BeforeAll
    static void startKubernetes() {
        kubernetes = StatefulSetNode.start(3);
    }

    @AfterEach
    void removeRelease() {
        if (clients != null) {
            clients.close();
        }
        lab.transcript().add(release.kubectl("get", "pods,persistentvolumeclaims", "--output=wide"));
        poweredOff.ifPresent(node -> kubernetes.setPower(node, true));
        release.kubectl("uncordon", "etcd1", "etcd2", "etcd3");
        release.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "nodes", "--all");
        site.close();
    }

    @Test
    void looksWithoutHarmAndKeepsAMemberOnACordonedNode() throws Exception {
        prepare("cordon", Chart.GUIDE, 3, "antiAffinity=true");
        restrict();
        start();
        String pods = release.field("pods", "{.items[*].metadata.uid}");

        succeeds("recover; doctor --period 1ms; member replace etcd-1 --dry-run");
        assertThat(temporaryPods()).isEmpty();

        String node = nodeOf("etcd-1");
        release.kubectl("cordon", node);
        assertThat(lab.type("member replace etcd-1 --yes").text()).contains("uncordon " + node);
        release.kubectl("cordon", "etcd1", "etcd2", "etcd3");
        assertThat(lab.type("cluster restart --yes").text()).contains("could not be scheduled");
        release.kubectl("uncordon", nodeOf("etcd-0"), nodeOf("etcd-2"));
        assertThat(release.field("pods", "{.items[*].metadata.uid}")).isEqualTo(pods);

        Set<String> before = temporaryPods();
        release.deleteWithClaims(List.of("etcd-1"));
        Waits.await("a new claim")
                .until(() -> release.field(release.claim("etcd-1"), "{.status.phase}"), "Pending"::equals);
        assertThat(diagnose().shows("etcd-1", "condition", "empty")).isTrue();
        assertThat(release.field(release.claim("etcd-1"), "{.status.phase}")).isEqualTo("Pending");
        assertThat(temporaryPods()).isEqualTo(before);

        release.kubectl("uncordon", node);
        awaitCrash("etcd-1");
        assertThat(rescue()).containsExactly("member replace etcd-1");
        assertThat(temporaryPods())
                .filteredOn(pod -> !before.contains(pod))
                .isNotEmpty()
                .allMatch(pod -> pod.startsWith("etcd-1-"));
        requireRepaired(writtenKeys());

        site.useRole("view");
        Report viewed = diagnose();
        assertThat(viewed.condition()).isEqualTo("not-permitted");
        assertThat(viewed.json().toString()).contains("its pod as ready", "create pods/portforward");
    }

    @ParameterizedTest
    @ValueSource(strings = {"antiAffinity", "topologySpread"})
    void recoversOrderedPodsThatHaveLostTheirClaims(String rule) throws Exception {
        prepare("ordered-" + rule, Chart.GUIDE, 3, rule + "=true");
        restrict();
        site.useOrderedReady();
        start();
        List<String> kept = List.copyOf(clients.readAt("etcd-1"));
        release.deleteWithClaims(List.of("etcd-0", "etcd-2"));
        awaitCrash("etcd-0");

        assertThat(rescue()).containsExactly("recover force-new-cluster");

        requireRepaired(kept);
        assertThat(release.field("pods", "{.items[*].metadata.ownerReferences[0].name}"))
                .isEqualTo("etcd etcd etcd");
    }

    @Test
    void movesAVolumeAwayFromADeadNode() throws Exception {
        prepare("dead-node", Chart.GUIDE, 3, "storageClass=network");
        site.useRole("edit");
        start();
        String pod = podOnAWorker();
        String volume = release.field(release.claim(pod), "{.spec.volumeName}");
        powerOff(nodeOf(pod));

        followByHand(diagnose().json().at("/advice/0/effect").asText());

        release.awaitReady();
        assertThat(rescue()).isEmpty();
        requireRepaired(writtenKeys());
        assertThat(release.field(release.claim(pod), "{.spec.volumeName}")).isEqualTo(volume);
    }

    @Test
    void completesARepairWhoseNodeDiesAfterTheStop() throws Exception {
        prepare("dies-stopped", Chart.GUIDE, 3, "storageClass=network");
        site.useRole("edit");
        start();
        String pod = podOnAWorker();

        loseNodeDuring(pod, () -> isStopped(pod), "member", "replace", pod, "--yes");

        assertThat(rescue()).isNotEmpty();
        requireRepaired(writtenKeys());
    }

    @Test
    void completesARepairWhoseNodeDiesDuringTheJoin() throws Exception {
        prepare("dies-joining", Chart.GUIDE, 3, "storageClass=local");
        site.useRole("edit");
        start();
        String pod = podOnAWorker();

        loseNodeDuring(pod, () -> temporaryPods().contains(pod + MemberPod.JOINING), "member", "replace", pod, "--yes");

        assertThat(rescue()).isNotEmpty();
        requireRepaired(writtenKeys());
    }

    @Test
    void rebuildsAMemberWhoseLocalVolumeIsOnADeadNode() throws Exception {
        prepare("dead-local", Chart.GUIDE, 3, "storageClass=local");
        site.useRole("edit");
        start();
        String pod = podOnAWorker();
        powerOff(nodeOf(pod));

        assertThat(rescue()).containsExactly("member replace " + pod);
        requireRepaired(writtenKeys());
    }

    @Test
    void completesARestoreDuringWhichANodeDies() throws Exception {
        prepare("dies-restore", Chart.GUIDE, 3, "storageClass=local");
        site.useRole("edit");
        start();
        List<String> kept = writtenKeys();
        String snapshot = home.resolve("before.db").toString();
        succeeds("snapshot save " + snapshot);

        String pod = podOnAWorker();
        loseNodeDuring(pod, () -> isStopped(pod), "recover", "restore", snapshot, "--yes");

        assertThat(rescue()).isNotEmpty();
        requireRepaired(kept);
    }

    @Test
    void replacesAMemberWithRootsCertificateAndUnpublishedNames() throws Exception {
        prepare("root", Chart.GUIDE_TLS, 3, "publishNotReadyAddresses=false,readiness=false,rootCertificate=true");
        start();
        clients.close();
        for (String line : List.of("user add root --no-password", "user grant-role root root", "auth enable")) {
            release.kubectl(("exec etcd-0 -- etcdctl " + line).split(" "));
        }
        release.loseVolume("etcd-2");
        awaitCrash("etcd-2");

        assertThat(lab.type("member replace etcd-2 --yes").text()).contains("the Secret etcd-root-tls");
        followByHand(diagnose().json().at("/advice/0/effect").asText());
        assertThat(rescue()).containsExactly("member replace etcd-2");

        succeeds("auth disable --yes");
        requireRepaired(writtenKeys());
    }

    @Test
    void namesTheReleasedVolumeOfAnOnlyMember() throws Exception {
        prepare("only", Chart.GUIDE, 1, "storageClass=local");
        start();
        clients.close();
        assertThat(diagnose().healthy()).isTrue();
        String old = release.field(release.claim("etcd-0"), "{.spec.volumeName}");
        Instant installed = Instant.parse(release.field("statefulset/etcd", "{.metadata.creationTimestamp}"));
        Waits.await("a time at which a claim no longer counts as created with the StatefulSet")
                .until(() -> Instant.now().isAfter(installed.plusSeconds(11)));
        release.loseVolume("etcd-0");
        release.awaitReady();

        Program.Result unknown = Lab.console(Files.createDirectory(home.resolve("colleague")))
                .run("-c", "recover " + site.adoptionFlags());

        for (Program.Result result : List.of(lab.type("recover"), unknown)) {
            assertThat(result.text()).contains("the released volume " + old);
            assertThat(result.status()).isNotZero();
        }
    }

    private void prepare(String name, Chart chart, int replicas, String values) throws IOException {
        Scenario scenario = StatefulSetScenarios.of(chart, replicas, false, List.of());
        Path log = Files.writeString(Files.createDirectories(Seeds.TRANSCRIPTS).resolve("nodes-" + name + ".log"), "");
        site = new StatefulSetSite(kubernetes, scenario, home);
        lab = new Lab(scenario, site, home, new Transcript(log));
        release = site.release();
        release.setValues(values);
        release.kubectl("create", "namespace", release.namespace());
    }

    /** The quota has room for one more member. */
    private void restrict() throws IOException {
        release.create("""
                {'apiVersion':'v1','kind':'LimitRange','metadata':{'name':'limits'},'spec':{'limits':[{'type':'Container',
                'min':{'memory':'16Mi','cpu':'10m'},'default':{'memory':'1Gi'},'defaultRequest':{'memory':'256Mi','cpu':'100m'},
                'maxLimitRequestRatio':{'memory':'4'}}]}}""");
        release.kubectl("create", "quota", "quota", "--hard=limits.memory=4Gi,requests.memory=1Gi,requests.cpu=400m");
        site.useRole("edit");
    }

    private void start() throws IOException, InterruptedException {
        lab.build();
        clients = new Clients(lab);
        clients.start();
        clients.awaitWrites();
    }

    /** Follows the first advice that is a command or gives up a volume, until the cluster is healthy. Returns the commands. */
    private List<String> rescue() throws IOException, InterruptedException {
        List<String> typed = new ArrayList<>();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Report said = diagnose();
            if (said.healthy()) {
                return typed;
            }
            JsonNode step = said.json()
                    .path("advice")
                    .valueStream()
                    .filter(each ->
                            each.has("shell") || !each.path("command").asText().isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no advice: " + said));
            if (step.has("shell")) {
                shell(step.path("shell").asText());
                String pod = "pod/" + step.at("/members/0").asText();
                Waits.await("a new " + pod)
                        .atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofSeconds(2))
                        .until(() -> !release.field(pod, "{.status.containerStatuses[0].containerID}")
                                .isEmpty());
            } else {
                typed.add(step.path("command").asText());
                Program.Result result = lab.type(typed.getLast() + " --yes");
                assertThat(result.status() != 0)
                        .as(result.text())
                        .isEqualTo(step.path("effect").asText().contains("reports an error"));
            }
        }
        throw new AssertionError("the advice does not end: " + typed);
    }

    private void followByHand(String advice) throws InterruptedException {
        Matcher line = SHELL_LINE.matcher(advice);
        assertThat(line.find()).as(advice).isTrue();
        shell(line.group(1));
        if (line.group(2) != null) {
            succeeds(line.group(2).replace(" etcd-root.", " " + home + "/etcd-root."));
        }
    }

    private void shell(String line) {
        lab.transcript().add("$ " + line + "\n" + Shell.run(home, List.of("sh", "-ec", line)));
    }

    private void requireRepaired(List<String> keys) throws IOException, InterruptedException {
        assertThat(keys).isNotEmpty();
        for (String pod : release.pods()) {
            assertThat(clients.readAt(pod)).containsAll(keys);
            assertThat(clients.membersAt(pod)).isEqualTo(release.pods());
        }
        site.requireOnlyMemberPods();
    }

    private List<String> writtenKeys() {
        return clients.writes().stream().map(Clients.Write::key).toList();
    }

    /** All that have existed, according to the events. */
    private Set<String> temporaryPods() {
        return Stream.of(release.field("events", "{.items[*].involvedObject.name}")
                        .split(" "))
                .filter(name -> name.contains("-quorate-"))
                .collect(Collectors.toSet());
    }

    private String nodeOf(String pod) {
        return release.field("pod/" + pod, "{.spec.nodeName}");
    }

    /** One that has its node to itself. */
    private String podOnAWorker() {
        List<String> nodes = release.pods().stream().map(this::nodeOf).toList();
        return release.pods()
                .get(nodes.indexOf(nodes.stream()
                        .filter(node -> !node.equals("etcd1") && Collections.frequency(nodes, node) == 1)
                        .findFirst()
                        .orElseThrow()));
    }

    private boolean isStopped(String pod) {
        return release.field("pod/" + pod, "{.metadata.deletionGracePeriodSeconds}")
                .equals("0");
    }

    /** Powers off the node of {@code pod} at a {@code moment} of {@code command}, and interrupts the command. */
    private void loseNodeDuring(String pod, Callable<Boolean> moment, String... command) {
        String node = nodeOf(pod);
        Program.Running repair = Lab.console(home).start(command);
        repair.await("the moment to power off")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(200))
                .until(moment);
        powerOff(node);
        repair.interrupt();
        Waits.await("the end of the repair").atMost(Duration.ofMinutes(3)).until(repair::done);
    }

    private void powerOff(String node) {
        poweredOff = Optional.of(node);
        kubernetes.setPower(node, false);
        release.kubectl("wait", "--for=condition=Ready=Unknown", "--timeout=2m", "node/" + node);
    }

    private void awaitCrash(String pod) {
        Waits.await("a crash of " + pod)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> release.field("pod/" + pod, "{.status.containerStatuses[0].restartCount}")
                        .matches("[1-9]\\d*"));
    }

    private Report diagnose() throws IOException, InterruptedException {
        return Report.of(lab.type("recover -w json").output());
    }

    private void succeeds(String line) throws InterruptedException {
        Program.Result result = lab.type(line);
        assertThat(result.status()).as("%s%n%s", line, result.text()).isZero();
    }
}
