package dev.quorate.feature.rescue.disasters;

import static dev.quorate.feature.rescue.disasters.StatefulSetScenarios.fault;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.hosts.LocalClusterHosts;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.feature.rescue.disasters.Fault.Part;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.RuntimeContract;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.hosts.Chart;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The usual disasters of a Helm release are repaired by following {@code recover}, and judged by {@link Rules}.
 * {@code -Dcharts=guide,bitnami-12} runs each long test on these charts, instead of those that {@link ChartPairs} chooses.
 */
@Tag("hosts")
class StatefulSetRepairsIT {
    private static final Duration MAX_REPAIR_TIME = Duration.ofMinutes(3);
    private static final int TURN = ThreadLocalRandom.current().nextInt(ChartPairs.CHARTS.size());

    private static StatefulSetNode node;

    @TempDir
    private Path home;

    private String testName;
    private Lab lab;
    private StatefulSetSite site;
    private Clients clients;

    @BeforeAll
    static void startKubernetes() {
        node = StatefulSetNode.start();
    }

    static List<Chart> charts(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName();
        String charts = System.getProperty(
                "charts", ChartPairs.of(name, TURN).stream().map(Chart::id).collect(Collectors.joining(",")));
        System.out.printf("StatefulSetRepairsIT#%s runs with -Dcharts=%s%n", name, charts);
        return Stream.of(charts.split(",")).map(Chart::of).toList();
    }

    @BeforeEach
    void noteName(TestInfo test) {
        testName = test.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void removeRelease() {
        if (clients != null) {
            clients.close();
        }
        site.release()
                .pods()
                .forEach(pod -> lab.transcript().add("the log of %s ends with:%n%s".formatted(pod, site.logEnd(pod))));
        site.close();
    }

    @Test
    void recoversFromTheLastVolume() throws Exception {
        prepare(StatefulSetScenarios.of(Chart.GUIDE_TLS, 3, false, List.of(fault(Kind.FLIP, Part.DATABASE, 0, 0, 2))));
        site.useOrderedReady();
        start();
        succeeds("member replace etcd-1 --dry-run");
        assertThat(site.release().field("events", "{.items[*].involvedObject.name}"))
                .as("the pods that have existed")
                .doesNotContain("-quorate-");

        assertThat(rescue()).anyMatch(line -> line.startsWith("recover force-new-cluster"));

        clients.close();
        try (var hosts = new LocalClusterHosts(
                        new StateDirectory(home.resolve("quorate")), Sleeper.real(), (_, _) -> Optional.empty(), _ -> {
                            throw new AssertionError("a StatefulSet has no SSH hosts");
                        });
                var open = hosts.open(lab.known().spec())) {
            new RuntimeContract(lab.known().layouts(open::of).get(1)).checkWithoutPause();
        }
        site.requireNoTraces();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void replacesALostVolume(Chart chart) throws Exception {
        install(chart, 3, false, fault(Kind.WIPE, Part.ALL, 0, 2));

        rescue();

        requireSameClusterAfterNewPods();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void rebuildsADamagedMember(Chart chart) throws Exception {
        install(chart, 3, false, fault(Kind.FLIP, Part.DATABASE, 0, 0));

        assertThat(rescue()).isNotEmpty();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void recoversALostQuorum(Chart chart) throws Exception {
        install(chart, 3, true, fault(Kind.WIPE, Part.ALL, 0, 0, 1));

        assertThat(rescue()).noneMatch(line -> line.startsWith("recover restore"));

        requireSameClusterAfterNewPods();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void restoresASnapshotWhenAllDataIsDestroyed(Chart chart) throws Exception {
        install(chart, 3, true, fault(Kind.FLIP, Part.DATABASE, 0, 0, 1, 2), fault(Kind.DELETE, Part.LOG, 0, 0, 1, 2));

        assertThat(rescue()).anyMatch(line -> line.startsWith("recover restore"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void repairsTheOnlyMember(Chart chart) throws Exception {
        install(chart, 1, false, fault(Kind.FLIP, Part.LOG, 3, 0));

        assertThat(rescue()).isNotEmpty();

        requireSameClusterAfterNewPods();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void continuesAKilledRepair(Chart chart) throws Exception {
        install(chart, 3, false, fault(Kind.FLIP, Part.DATABASE, 0, 1, 2), fault(Kind.KILLED_CONSOLE, Part.ALL, 5));

        assertThat(rescue()).hasSizeGreaterThan(1);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void aColleagueContinuesAnInterruptedRestore(Chart chart) throws Exception {
        install(chart, 1, false);
        clients.awaitWrites();
        List<String> kept = writtenKeys();
        Path snapshot = home.resolve("backup.db");
        succeeds("snapshot save " + snapshot);
        List<String> notes = new CopyOnWriteArrayList<>();
        Program.Running restore =
                Lab.console(home).noting(notes).start("recover", "restore", snapshot.toString(), "--yes");
        restore.await("the replacement of the data")
                .atMost(MAX_REPAIR_TIME)
                .until(() -> notes.stream().anyMatch(note -> note.contains("] Replace the data")));
        restore.interrupt();
        restore.result();
        Files.move(home.resolve("quorate"), home.resolve("first-operator"));

        succeeds("cluster adopt lab " + site.adoptionFlags());

        assertThat(lab.type("recover").text()).contains("interrupted: recover restore");
        assertThat(Lab.clusterIn(home).state(StateFile.SHARED_BASE).path())
                .content()
                .contains("file recovery")
                .doesNotContain("cluster.yaml");
        succeeds("recover restore %s --yes".formatted(snapshot));
        assertThat(Lab.clusterIn(home).state(StateFile.SHARED_BASE).path())
                .content()
                .doesNotContain("file recovery");
        requireKeys(kept);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void restoresToATime(Chart chart) throws Exception {
        install(chart, 3, false);
        String backups = home.resolve("backups").toString();
        Program.Running agent = Lab.console(home).start("snapshot", "follow", backups);
        agent.await("a first snapshot")
                .until(() -> lab.type("snapshot list " + backups).text().contains("can restore"));
        clients.awaitWrites();
        List<String> kept = writtenKeys();
        Instant before = awaitNextSeconds();
        succeeds("del --prefix --yes " + Clients.PREFIX);
        awaitNextSeconds();
        agent.interrupt();
        agent.result();

        timed(() -> succeeds("recover restore %s --at %s --yes".formatted(backups, before)));

        requireKeys(kept);
        site.requireNoTraces();
        requireSameClusterAfterNewPods();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void freesSpace(Chart chart) throws Exception {
        prepare(StatefulSetScenarios.of(chart, 3, false, List.of()));
        site.set("ETCD_QUOTA_BACKEND_BYTES", "8000000");
        start();
        clients.awaitWrites();
        try (var client = new IndependentClient(lab.client("etcd-0"))) {
            Waits.await("a full database")
                    .untilAsserted(() -> assertThatThrownBy(() -> client.put("filler", "f".repeat(500_000)))
                            .hasMessageContaining("space exceeded"));
        }
        String advised = Report.of(lab.type("recover -w json").output())
                .advice()
                .getFirst()
                .command();

        timed(() -> succeeds(Lab.withFlag(advised, "--yes")));

        clients.awaitWrites();
        requireKeys(writtenKeys());
        site.requireNoTraces();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("charts")
    void examinesAndRestartsAHealthyRelease(Chart chart) throws Exception {
        install(chart, 3, false);
        clients.awaitWrites();
        String identity = identity();
        String containers = "{.items[?(@.spec.subdomain)].status.containerStatuses[0].containerID}";
        List<String> oldContainers =
                List.of(site.release().field("pods", containers).split(" "));

        assertThat(Report.of(lab.type("doctor --period 1ms -w json").output()).claimsHealth())
                .isTrue();
        assertThat(succeeds("host logs --hosts etcd-1").output()).contains("etcd-1");
        timed(() -> succeeds("cluster restart --yes"));

        assertThat(site.release().field("pods", containers)).doesNotContain(oldContainers);
        assertThat(identity()).isEqualTo(identity);
        requireKeys(writtenKeys());
        site.requireNoTraces();
    }

    private void install(Chart chart, int replicas, boolean backup, Fault... faults)
            throws IOException, InterruptedException {
        prepare(StatefulSetScenarios.of(chart, replicas, backup, List.of(faults)));
        start();
    }

    private void prepare(Scenario scenario) throws IOException {
        Path log = Files.createDirectories(Seeds.TRANSCRIPTS)
                .resolve("%s-%s.log".formatted(testName, scenario.layout().form()));
        Files.writeString(log, scenario + "\n");
        site = new StatefulSetSite(node, scenario, home);
        lab = new Lab(scenario, site, home, new Transcript(log));
    }

    private void start() throws IOException, InterruptedException {
        lab.build();
        clients = new Clients(lab);
        clients.start();
    }

    /** Applies the faults, follows the advice, and returns the commands that it gave. */
    private List<String> rescue() throws Exception {
        try (var incident = new Incident(lab, clients)) {
            incident.live();
            incident.happen(lab.scenario().faults());
            var operator = new Operator(lab, incident, new Rules(lab, incident, clients), false);
            assertThat(timed(operator::rescue))
                    .as("healthy after %s", operator.typed())
                    .isTrue();
            site.requireNoTraces();
            return operator.typed();
        }
    }

    private <T> T timed(Callable<T> repair) throws Exception {
        Instant start = Instant.now();
        T result = repair.call();
        Duration took = Duration.between(start, Instant.now());
        lab.transcript().add("the repair took %d s".formatted(took.toSeconds()));
        TimeBounds.measure(testName, took, MAX_REPAIR_TIME);
        return result;
    }

    /** The repair must not depend on anything that the owner's next deployment undoes. */
    private void requireSameClusterAfterNewPods() throws IOException, InterruptedException {
        String cluster = identity().split(" ")[0];
        List<String> keys = List.copyOf(clients.readAt("etcd-0"));
        lab.transcript().add("all pods are deleted");
        site.release().deleteAllPods();
        lab.transcript().add("the release is upgraded");
        site.release().upgrade();

        requireKeys(keys);
        assertThat(identity()).startsWith(cluster + " ");
    }

    private void requireKeys(List<String> keys) throws IOException, InterruptedException {
        for (String pod : lab.scenario().members()) {
            assertThat(IndependentClient.missing(lab.client(pod), keys))
                    .as("keys that %s lacks", pod)
                    .isEmpty();
            assertThat(clients.membersAt(pod)).isEqualTo(lab.scenario().members());
        }
    }

    /** The ID of the cluster, then those of its members. */
    private String identity() throws IOException, InterruptedException {
        try (var client = new IndependentClient(lab.client("etcd-0"))) {
            var list = client.call(etcd -> etcd.getClusterClient().listMember());
            return list.getHeader().getClusterId() + " "
                    + list.getMembers().stream()
                            .map(member -> member.getId())
                            .sorted()
                            .toList();
        }
    }

    private List<String> writtenKeys() {
        return clients.writes().stream().map(Clients.Write::key).toList();
    }

    /** Lets time pass, and returns a moment that is more than a second from now and from the return. */
    private static Instant awaitNextSeconds() {
        Instant middle = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
        Waits.await("a later time").until(() -> Instant.now().isAfter(middle.plusSeconds(2)));
        return middle;
    }

    private Program.Result succeeds(String line) throws InterruptedException {
        Program.Result result = lab.type(line);
        assertThat(result.status()).as("%s%n%s", line, result.text()).isZero();
        return result;
    }
}
