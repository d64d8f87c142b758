package dev.quorate.feature.practice.drill;

import static dev.quorate.feature.practice.drill.DrillClients.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Does drills as an operator who types what {@code recover} recommends, while clients write. Verifies the outcome with etcdctl, and
 * compares the writes that are lost with what the console said.
 */
final class DrillOperator {

    private static final int MAX_REPAIRS = 3;
    private static final String UPGRADE = "upgrade-stopped";
    private static final String PASSWORD = "a new password";
    private static final Set<String> FROM_SNAPSHOT = Set.of("all-lost", "snapshot-damaged");

    /** The repairs that exist for disasters, and so must state their loss and their time. */
    private static final Pattern RECOVERY = Pattern.compile("recover |member replace |space recover");

    private static final Pattern DONE = Pattern.compile(": done in [\\d.]+ s");

    private final Optional<TestHosts> hosts;
    private final Path home;
    private final String cluster;
    private final List<String> addresses;
    private final Program program;

    /** @param addresses of all hosts; those that the cluster does not use are spares */
    DrillOperator(Path home, String cluster, List<String> addresses) {
        this(home, cluster, addresses, Optional.empty());
    }

    /** Hosts that a drill declares lost are powered off. */
    DrillOperator(Path home, String cluster, TestHosts hosts) {
        this(home, cluster, hosts.names().stream().map(hosts::address).toList(), Optional.of(hosts));
    }

    private DrillOperator(Path home, String cluster, List<String> addresses, Optional<TestHosts> hosts) {
        this.hosts = hosts;
        this.home = home;
        this.cluster = cluster;
        this.addresses = addresses;
        this.program = new Program(home).with("NEW_PASSWORD", PASSWORD).findingEtcd();
    }

    /** Builds the cluster on the first three hosts. {@code settings} are lines of its file. */
    void create(String version, String settings) throws IOException {
        Path file = Files.writeString(home.resolve("first.yaml"), """
                name: %s
                token: drills
                members:
                  - name: etcd1
                    address: %s
                  - name: etcd2
                    address: %s
                  - name: etcd3
                    address: %s
                etcd:
                  version: %s
                  source: %s
                %s
                """.formatted(
                        cluster,
                        addresses.get(0),
                        addresses.get(1),
                        addresses.get(2),
                        version,
                        EtcdBinaries.etcd(version).getParent(),
                        settings));
        Result up = program.run("cluster", "up", "--file", file.toString(), "--yes");
        assertThat(up.status()).as("%s", up).isZero();
    }

    /** The names that {@code drill list} shows. The upgrade is last, so that all others run with the first version. */
    List<String> drills() {
        List<String> names = json(run("drill list -w json").output()).findValuesAsText("name");
        assertThat(names).hasSize(16);
        return names.stream().sorted(Comparator.comparing(UPGRADE::equals)).toList();
    }

    Result attempt(String line) {
        return program.run("--cluster", cluster, "-c", line);
    }

    Result run(String line) {
        return program.succeeds("--cluster", cluster, "-c", line);
    }

    DrillClients clients() {
        return new DrillClients(directory());
    }

    Path directory() {
        return home.resolve("clusters").resolve(cluster);
    }

    /** Runs {@code action} when the next drill has written its keys, just before its disaster. */
    void beforeDisaster(Runnable action) {
        after("Write more sample keys to " + cluster, action);
    }

    /** Runs {@code action} when the next step whose line contains {@code step} is done. */
    void after(String step, Runnable action) {
        program.noting(note -> {
            if (note.contains(step) && note.contains(": done")) {
                program.noting(_ -> {});
                action.run();
            }
        });
    }

    /**
     * Starts {@code drill}, repairs the cluster and ends the drill. Prints the time from the disaster to healthy.
     *
     * @return the number of acknowledged writes that were lost
     */
    int pass(String drill) throws IOException, InterruptedException {
        prepare(drill);
        String witness;
        int lost;
        try (DrillWriter writer = clients().writer()) {
            witness = start(drill);
            writer.slowDown();
            List<String> off = powerOffLostHosts();
            try {
                lost = repairAndVerify(drill, witness, writer);
            } finally {
                off.forEach(host -> hosts.orElseThrow().powerOn(host));
            }
        } catch (AssertionError | RuntimeException e) {
            attempt("drill end --yes"); // the next drill needs the cluster
            throw e;
        }
        end(witness);
        return lost;
    }

    private int repairAndVerify(String drill, String witness, DrillWriter writer) throws InterruptedException {
        Set<String> surviving = inLogs(writer, "etcd");
        assertThat(surviving.isEmpty()).as("no member has any write").isEqualTo(FROM_SNAPSHOT.contains(drill));
        assertThat(json(attempt("drill check -w json").output()).get("passed").asBoolean())
                .as("passed without a repair")
                .isFalse();
        List<StatedLoss> stated = new ArrayList<>();
        List<String> typed = repair(drill, stated);
        JsonNode outcome = json(run("drill check --wait 60s -w json").output());
        List<DrillWriter.Write> written = writer.end();

        Set<String> kept = clients().verify(login(drill), witness, FROM_SNAPSHOT.contains(drill) ? 100 : 200);
        List<DrillWriter.Write> lost =
                written.stream().filter(write -> !kept.contains(write.key())).toList();
        long clusterId = written.getFirst().clusterId();
        stated.forEach(statement -> statement.assertCovers(lost, clusterId));
        assertThat(lost)
                .as("lost, although a survivor had them")
                .noneMatch(write -> write.clusterId() == clusterId && surviving.contains(write.key()));
        List<String> ofSecondCluster = lost.stream()
                .filter(write -> write.clusterId() != clusterId)
                .map(DrillWriter.Write::key)
                .toList();
        if (!ofSecondCluster.isEmpty()) {
            assertThat(inLogs(writer, "etcd.parked-*")).containsAll(ofSecondCluster);
        }
        System.out.printf(
                "%s on %s: healthy after %d s, %d of %d acknowledged writes lost, by %s%n",
                drill,
                clients().spec().etcd().version(),
                outcome.get("seconds_to_healthy").asLong(),
                lost.size(),
                written.size(),
                typed);
        return lost.size();
    }

    /** The keys of {@code writer} that grep finds in the members' write-ahead logs, in the data directories of that name. */
    private Set<String> inLogs(DrillWriter writer, String directories) {
        String script = "LC_ALL=C grep -ahosE \"$2\" var/lib/$1/member/wal/*.wal || true";
        return clients().spec().members().stream()
                .map(member -> hosts.map(real -> real.disk(hostAt(member.address())))
                        .orElse(directory().resolve("members").resolve(member.name())))
                .flatMap(root -> Shell.run(root, List.of("sh", "-c", script, "sh", directories, writer.keys()))
                        .lines())
                .collect(Collectors.toSet());
    }

    private String hostAt(String address) {
        return hosts.orElseThrow().names().get(addresses.indexOf(address));
    }

    /** Also deletes the drill's list of them, so that the console really tries to connect. Returns their names. */
    private List<String> powerOffLostHosts() throws IOException {
        Path list = new ClusterDirectory(directory()).lostHosts();
        if (hosts.isEmpty() || !Files.exists(list)) {
            return List.of();
        }
        List<String> lost = Files.readAllLines(list).stream().map(this::hostAt).toList();
        lost.forEach(hosts.get()::powerOff);
        Files.delete(list);
        return lost;
    }

    /** Starts {@code drill} and ends it without a repair: the cluster must be the same as before. */
    void giveUp(String drill) {
        prepare(drill);
        Set<String> before = clients().identity();
        end(start(drill));
        assertThat(clients().identity()).isEqualTo(before);
    }

    /** The newest version can only be the goal of an upgrade. */
    private void prepare(String drill) {
        if (drill.equals(UPGRADE)
                && clients().spec().etcd().version().toString().equals(EtcdBinaries.V3_7)) {
            run("cluster downgrade " + EtcdBinaries.V3_6 + " --yes");
        }
    }

    /** Returns the value of a key that is not the drill's own. */
    private String start(String drill) {
        String witness = UUID.randomUUID().toString();
        clients().etcdctl(List.of(), "put witness " + witness);
        run("drill start %s %s --yes".formatted(drill, cluster));
        return witness;
    }

    private void end(String witness) {
        run("drill end --yes");
        clients().verify(List.of(), witness, 0);
        run("cluster drift");
        assertThat(directory().resolve("drill")).doesNotExist();
    }

    private static List<String> login(String drill) {
        return drill.equals("locked-out") ? List.of("--user", "root:" + PASSWORD) : List.of();
    }

    /** Returns the lines that were typed, and adds what was said about losses to {@code stated}. */
    private List<String> repair(String drill, List<StatedLoss> stated) {
        List<String> typed = new ArrayList<>();
        Result assessment = attempt("recover -w json");
        do {
            assertThat(typed).as("repairs before %s", assessment).hasSizeLessThan(MAX_REPAIRS);
            JsonNode found = json(assessment.output());
            stated.add(StatedLoss.ofAdvice(advice(found)));
            typed.add(recommended(found));
            stated.addAll(confirm(typed.getLast()));
            assessment = attempt(
                    "recover -w json " + login(drill).stream().map(Quoting::of).collect(Collectors.joining(" ")));
        } while (assessment.status() != 0);
        return typed;
    }

    /** Runs {@code line}. If it is a recovery, returns the loss that it states before the confirmation and at its end. */
    private List<StatedLoss> confirm(String line) {
        if (!RECOVERY.matcher(line).lookingAt()) {
            run(line);
            return List.of();
        }
        String question = String.join(" ", attempt(line.replace(" --yes", "")).error());
        assertThat(question).contains("confirmation is required");
        String progress = String.join("\n", run(line).error());
        assertThat(progress).containsPattern(DONE);
        return List.of(
                StatedLoss.ofText(question.substring(question.indexOf("confirmation is required"))),
                StatedLoss.ofText(DONE.split(progress, 2)[1]));
    }

    private static JsonNode advice(JsonNode assessment) {
        // Only the operator knows that hosts or a password are lost for good, so a harmless step is recommended first.
        JsonNode first = assessment.at("/advice/0");
        if (assessment.get("condition").asText().equals("locked-out")) {
            return assessment.at("/advice/1");
        }
        if (!Set.of("check-hosts", "start-hosts").contains(first.path("action").asText())) {
            return first;
        }
        return assessment
                .get("advice")
                .valueStream()
                .filter(step ->
                        step.get("preconditions").findValuesAsText("kind").contains("hosts-gone"))
                .findFirst()
                .orElse(first);
    }

    /** The first advice, with what only the operator knows: spare hosts, a password, how to repair the network. */
    private String recommended(JsonNode assessment) {
        String command = advice(assessment).path("command").asText();
        if (assessment.get("condition").asText().equals("network-split")
                && clients().spec().service().onHosts()) {
            return "host exec --yes -- nft flush ruleset; wait healthy";
        }
        assertThat(command).as("the advice of %s", assessment).isNotEmpty();
        List<String> used =
                clients().spec().members().stream().map(NodeSpec::address).toList();
        Iterator<String> spares =
                addresses.stream().filter(address -> !used.contains(address)).iterator();
        return Pattern.compile("ADDRESS").matcher(command).replaceAll(_ -> spares.next())
                + (command.startsWith("recover auth") ? " --new-password-env NEW_PASSWORD" : "")
                + " --yes";
    }
}
