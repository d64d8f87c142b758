package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.PlanHashes;
import dev.quorate.testing.StartedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plans on a real cluster that a script approves by their hashes. */
@Timeout(180)
class ApprovedPlansIT {

    @TempDir
    private static Path home;

    @StartedCluster(members = 1)
    static LocalCluster cluster;

    @BeforeAll
    static void saveContext() {
        assertThat(program().runCommand("cluster up lab --yes").status())
                .as("saves the context")
                .isZero();
    }

    @Test
    void aChangeWithSeveralPlansIsPausedUntilTheNextIsApproved() {
        String rotate = "pki rotate-ca lab --soak 0s --allow-outage";

        Program.Result stopped = program().runCommand(rotate + " --approve " + hashOf(rotate));
        String next = hashOf("cluster resume lab");
        Program.Result resumed = program().runCommand("cluster resume lab --allow-outage --approve " + next);
        Program.Result last = program().runCommand(rotate + " --approve " + PlanHashes.in(resumed.output()));

        assertThat(stopped.status()).isNotZero();
        assertThat(PlanHashes.in(stopped.output())).isEqualTo(next);
        assertThat(resumed.error().getFirst()).contains("was paused by");
        assertThat(last.status()).as("%s", last.error()).isZero();
        assertThat(program().runCommand("cluster resume lab").error())
                .anyMatch(line -> line.contains("no rolling change"));
    }

    @Test
    void certificatesAreRenewedOnlyIfThePlanToInstallThemIsApproved() {
        String renew = "--cluster lab pki renew --all --install";
        String hash = hashOf(renew);

        Program.Result refused = program().runCommand(renew + " --new-key --approve " + hash);
        Program.Result drift = program().runCommand("cluster drift lab");
        Program.Result approved = program().runCommand(renew + " --approve " + hash);

        assertThat(refused.error()).anyMatch(line -> line.contains("differs from the approved plan"));
        assertThat(drift.status()).as(drift.output()).isZero();
        assertThat(approved.status()).as("%s", approved.error()).isZero();
        assertThat(approved.output()).contains("renewed");
    }

    @Test
    void theHashOfARestoreCoversTheContentOfTheSnapshot(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("backup.db");
        List<String> hashes = new ArrayList<>();

        for (String role : List.of("one", "two")) {
            program().runCommand("--cluster lab role add " + role); // leaves the revision as it is
            program().runCommand("--cluster lab snapshot save " + directory.resolve(role));
            Files.copy(directory.resolve(role), file, StandardCopyOption.REPLACE_EXISTING);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            hashes.add(hashOf("recover restore " + file + " lab"));
        }

        assertThat(hashes).doesNotHaveDuplicates().endsWith(hashOf("recover restore " + file + " lab"));
    }

    private static String hashOf(String line) {
        return PlanHashes.in(program().runCommand(line + " --dry-run").output());
    }

    private static Program program() {
        return new Program(home);
    }
}
