package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.disasters.DamageTrial.Violation;
import dev.quorate.feature.rescue.disasters.Scenario.Layout;
import dev.quorate.feature.rescue.disasters.Scenario.Login;
import dev.quorate.feature.rescue.disasters.Scenario.Storage;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damages all that a member uses, one thing at a time, and follows {@code recover}. Nothing here knows the rules of the diagnosis. */
@Tag("hosts")
class MechanicalDamageIT {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2", "etcd3");
    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_7, EtcdBinaries.V3_6, EtcdBinaries.V3_5, EtcdBinaries.V3_4);
    private static final List<String> FORMS = List.of("variables", "yaml", "environment", "flags");
    private static final int SAMPLE = 4;
    private static final int SAMPLE_SEED = 13;
    private static final int SEED_WITH_SEPARATE_LOG = 734654;

    @TempDir
    private Path home;

    @Test
    void aSampleIsRepaired() throws IOException, InterruptedException {
        run(1, matrix -> {
            List<Damage> shuffled = new ArrayList<>(matrix);
            Collections.shuffle(shuffled, new Random(SAMPLE_SEED));
            return shuffled.subList(0, SAMPLE);
        });
    }

    /** {@code -Ddamage} is a pattern that chooses among the damages. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(3600)
    void everyDamageIsRepaired(long seed) throws IOException, InterruptedException {
        Pattern chosen = Pattern.compile(System.getProperty("damage", ""));
        run(
                seed,
                matrix -> matrix.stream()
                        .filter(damage -> chosen.matcher(damage.toString()).find())
                        .toList());
    }

    /** The copy and the original race for one member ID, so each run can take another course. */
    @Tag("long")
    @Test
    void aCopyOfAnotherMembersDataIsRepaired() throws IOException, InterruptedException {
        run(
                SEED_WITH_SEPARATE_LOG,
                matrix -> matrix.stream()
                        .filter(damage -> damage.way() == Damage.Way.SWAPPED && damage.destroysData())
                        .toList());
    }

    static List<Long> seeds() {
        return SeedList.drawn(MechanicalDamageIT.class, 1);
    }

    /** Even seeds have a past. With seeds 3 and 4, of every four, two members are damaged, but keep their data. */
    private void run(long seed, UnaryOperator<List<Damage>> choice) throws IOException, InterruptedException {
        boolean past = seed % 2 == 0;
        List<String> victims = MEMBERS.subList((seed - 1) % 4 < 2 ? 2 : 1, MEMBERS.size());
        var transcript = new Transcript(
                Files.createDirectories(Path.of("target", "disasters")).resolve("damage-" + seed + ".log"));
        Files.deleteIfExists(transcript.file());
        try (var site = new HostSite(TestHosts.fresh(MEMBERS.size()), home)) {
            Set<String> system = Resource.directories(site, victims.getLast());
            var lab = new Lab(scenario(seed, past), site, home, transcript);
            build(lab, site, past);
            List<Damage> matrix = Damage.matrix(Resource.trace(site, victims.getLast(), system)).stream()
                    .filter(damage -> victims.size() == 1 || !damage.destroysData())
                    .toList();
            transcript.add(matrix.toString());
            assertThat(matrix).extracting(Damage::way).as("the ways that apply").contains(Damage.Way.values());
            assertThat(failures(lab, site, choice.apply(matrix), victims))
                    .as("repeat with -Dseed=%d and -Ddamage; see %s", seed, transcript.file())
                    .isEmpty();
        }
    }

    private static List<String> failures(Lab lab, HostSite site, List<Damage> damages, List<String> victims)
            throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        int tried = 0;
        for (Damage damage : damages) {
            var trial = new DamageTrial(lab, site, damage, victims);
            if (trial.changesAnything()) {
                Map<Violation, String> violations = trial.run();
                String line = "%s %s: %s %s"
                        .formatted(violations.isEmpty() ? "passed" : "FAILED", damage, trial.followed(), violations);
                lab.transcript().add(line);
                System.out.println(line);
                tried++;
                if (!violations.isEmpty()) {
                    failures.add(line);
                }
            }
        }
        System.out.printf("%d of %d damages broke no rule%n", tried - failures.size(), tried);
        return failures;
    }

    private static Scenario scenario(long seed, boolean past) {
        var layout = new Layout(
                FORMS.get((int) (seed + seed / 5) % FORMS.size()),
                past ? "combined" : "per-member",
                past ? Storage.SEPARATE_LOG : Storage.PLAIN,
                past,
                false);
        return new Scenario(
                VERSIONS.get((int) seed % VERSIONS.size()),
                MEMBERS,
                layout,
                past ? Login.PASSWORD : Login.NONE,
                false,
                List.of());
    }

    /** The past is a restore, a replaced member and authentication. The key of the CA is then lost, so that no certificate can be issued. */
    private static void build(Lab lab, HostSite site, boolean past) throws IOException, InterruptedException {
        MEMBERS.forEach(site::mountDisk);
        lab.build();
        if (!past) {
            return;
        }
        try (var clients = new Clients(lab)) {
            clients.enableAuthentication();
        }
        Path snapshot = lab.home().resolve("earlier.db");
        for (String line : List.of(
                "snapshot save " + snapshot,
                "recover restore %s lab --yes".formatted(snapshot),
                "member replace etcd3 lab --yes")) {
            assertThat(lab.type(line).status()).as(line).isZero();
        }
        Files.delete(Lab.clusterIn(lab.home()).directory().resolve("pki/ca.key"));
    }
}
