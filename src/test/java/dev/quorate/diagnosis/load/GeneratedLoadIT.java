package dev.quorate.diagnosis.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.SlowDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A seed picks a release of etcd, and an abusive client or a noisy neighbour. Seven consecutive seeds have each of them.
 *
 * <p>The diagnosis must name each. The neighbour writes to the disk, whose delay is injected.
 */
class GeneratedLoadIT {

    private static final List<String> RELEASES =
            List.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7);

    private static final List<Abuse> ABUSES = List.of(
            new Abuse(LoadPattern.LOGINS, "too many logins", "Authenticate"),
            new Abuse(LoadPattern.LARGE_READS, "large reads", "Range"),
            new Abuse(LoadPattern.LARGE_WRITES, "large writes", "Put"),
            new Abuse(LoadPattern.WATCHES, "too many watches", "Watch"),
            new Abuse(LoadPattern.LEASES, "too many leases", "LeaseGrant"),
            new Abuse(LoadPattern.CONNECTIONS, "too many connections", ""));

    private record Abuse(LoadPattern pattern, String name, String method) {}

    @TempDir
    private Path home;

    static List<Long> seeds() {
        return SeedList.drawn(GeneratedLoadIT.class, 7, 0, 1, 2, 3, 4, 5, 6);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void namesWhoLoadsTheCluster(long seed) throws Exception {
        var random = new Random(seed);
        int kind = (int) (seed % (ABUSES.size() + 1));
        try (LocalCluster cluster = LocalCluster.of(home, 1).running(RELEASES.get((int) (seed % RELEASES.size())))) {
            cluster.up();
            Program program = new Program(home).findingEtcd();
            program.scriptSucceeds("cluster up lab --yes");
            try (EtcdClient client = cluster.connect();
                    var nuisance = new Nuisance(client, "/load" + seed + "/")) {
                if (kind == ABUSES.size()) {
                    nuisance.writeSteadily();
                    namesTheNeighbour(cluster, program, random);
                } else {
                    enableAuthentication(cluster, client);
                    nuisance.start(ABUSES.get(kind).pattern(), random);
                    Waits.await("the first requests").until(() -> nuisance.requests() > 5);
                    namesOnly(ABUSES.get(kind), screen(program, random.nextBoolean() ? "recover" : "doctor -w simple"));
                }
            }
        }
    }

    private static void enableAuthentication(LocalCluster cluster, EtcdClient client) {
        Path certificate = cluster.settings().tls().certificate().orElseThrow();
        String own = PemFiles.certificates(certificate)
                .getFirst()
                .subject()
                .commonName()
                .orElseThrow();
        for (String user : new TreeSet<>(List.of("root", own))) {
            client.access().addUser(user, "secret");
            client.access().grantRole(user, "root");
        }
        client.access().enable();
    }

    private static void namesOnly(Abuse abuse, String screen) {
        assertThat(screen).contains(abuse.name(), abuse.method(), "of a CPU", "java on 127.");
        ABUSES.stream()
                .filter(other -> !other.equals(abuse))
                .forEach(other -> assertThat(screen).doesNotContain(other.name()));
    }

    /** The neighbour really writes. How much that slows a disk depends on the machine, so the delay is injected. */
    private void namesTheNeighbour(LocalCluster cluster, Program program, Random random) throws Exception {
        long etcd =
                cluster.layout("etcd1").node().status().process().orElseThrow().pid();
        Path file = home.resolve("backup.tar");
        String script = "exec 3>\"$0\"; i=0; while [ $((i += 1)) -lt 150 ]; do"
                + " dd if=/dev/zero of=\"$0\" bs=1M count=8 conv=notrunc,fsync status=none; sleep 0.4; done";
        Process neighbour = new ProcessBuilder("sh", "-c", script, file.toString()).start();
        try (var _ = new SlowDisk(etcd, (150 + random.nextInt(150)) + "ms")) {
            assertThat(screen(program, "recover"))
                    .contains("slow disk on etcd1", "the WAL is on ", "sh (PID " + neighbour.pid(), "backup.tar");
        } finally {
            List<ProcessHandle> children = neighbour.descendants().toList();
            neighbour.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static String screen(Program program, String command) {
        Program.Result result = program.runScript(command);
        String screen = result.output() + result.errorText();
        System.out.println(screen);
        return screen;
    }
}
