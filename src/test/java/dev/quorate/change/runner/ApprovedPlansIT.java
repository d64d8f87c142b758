package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.PlanHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plans on a real cluster that a script approves by their hashes. */
@Timeout(180)
class ApprovedPlansIT {

    @TempDir
    private static Path home;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = LocalCluster.of(home, 1);
        cluster.up();
        assertThat(run("cluster up lab --yes").status()).as("saves the context").isZero();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aChangeWithSeveralPlansIsPausedUntilTheNextIsApproved() {
        String rotate = "pki rotate-ca lab --soak 0s --allow-outage";

        Program.Result stopped = run(rotate + " --approve " + hashOf(rotate));
        String next = hashOf("cluster resume lab");
        Program.Result resumed = run("cluster resume lab --allow-outage --approve " + next);
        Program.Result last = run(rotate + " --approve " + PlanHashes.in(resumed.output()));

        assertThat(stopped.status()).isNotZero();
        assertThat(PlanHashes.in(stopped.output())).isEqualTo(next);
        assertThat(resumed.error().getFirst()).contains("was paused by");
        assertThat(last.status()).as("%s", last.error()).isZero();
        assertThat(run("cluster resume lab").error()).anyMatch(line -> line.contains("no rolling change"));
    }

    @Test
    void certificatesAreRenewedOnlyIfThePlanToInstallThemIsApproved() {
        String renew = "--cluster lab pki renew --all --install";
        String hash = hashOf(renew);

        Program.Result refused = run(renew + " --new-key --approve " + hash);
        Program.Result drift = run("cluster drift lab");
        Program.Result approved = run(renew + " --approve " + hash);

        assertThat(refused.error()).anyMatch(line -> line.contains("not the approved one"));
        assertThat(drift.status()).as(drift.output()).isZero();
        assertThat(approved.status()).as("%s", approved.error()).isZero();
        assertThat(approved.output()).contains("renewed");
    }

    @Test
    void theHashOfARestoreCoversTheContentOfTheSnapshot(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("backup.db");
        List<String> hashes = new ArrayList<>();

        for (String role : List.of("one", "two")) {
            run("--cluster lab role add " + role); // leaves the revision as it is
            run("--cluster lab snapshot save " + folder.resolve(role));
            Files.copy(folder.resolve(role), file, StandardCopyOption.REPLACE_EXISTING);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            hashes.add(hashOf("recover restore " + file + " lab"));
        }

        assertThat(hashes).doesNotHaveDuplicates().endsWith(hashOf("recover restore " + file + " lab"));
    }

    private static String hashOf(String line) {
        return PlanHashes.in(run(line + " --dry-run").output());
    }

    private static Program.Result run(String line) {
        return new Program(home).run(line.split(" "));
    }
}
