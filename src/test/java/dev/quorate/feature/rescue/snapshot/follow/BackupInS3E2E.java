package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.S3Server;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in a real S3 server. */
class BackupInS3E2E {

    @TempDir
    Path home;

    @Test
    void followsThroughCryptAndPrunesWithoutBreakingTheChain() throws Exception {
        BuiltProgram program = new BuiltProgram(home);
        try (S3Server s3 = new S3Server(home);
                EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
                IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            client.put("before", "a visible secret");
            try (BackupAgentProcess _ = new BackupAgentProcess(program, etcd, "rclone:secret:prod")) {
                assertThat(s3.rclone("lsf", "secret:prod")).contains(".changes.0");
            }
            client.put("between", "a visible secret");
            try (BackupAgentProcess agent =
                    new BackupAgentProcess(program, etcd, "rclone:secret:prod", "--every=1s", "--keep=1")) {
                client.put("after", "a visible secret");
                agent.await("deleted ");
                agent.stop();
            }

            assertThat(s3.rclone("lsf", "secret:prod")).doesNotContain("-000001-");
            assertThat(s3.rclone("lsf", "-R", "s3:backups")).doesNotContain("prod", ".db", ".changes");
            assertThat(s3.rclone("cat", "s3:backups"))
                    .startsWith("RCLONE")
                    .doesNotContain("a visible secret", "QUORATE");
            assertThat(drill(program, "rclone:secret:prod")).contains("restored, 3, ", "passed", "revision 4");
        }
    }

    @Tag("long")
    @Test
    void joinsThePiecesOfAFullFileAndKeepsASecondFollowerOut() throws Exception {
        BuiltProgram program = new BuiltProgram(home);
        String destination = "rclone:s3:backups/prod";
        try (S3Server s3 = new S3Server(home);
                EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
                IndependentClient client = new IndependentClient(etcd.longTimeoutSettings());
                BackupAgentProcess agent = new BackupAgentProcess(program, etcd, destination)) {
            Random random = new Random(1);
            for (int number = 0; number < 15; number++) {
                client.put(
                        "large/" + number,
                        random.ints(1_000_000, '!', '~')
                                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                                .toString());
            }
            Waits.await("a whole file without pieces")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> s3.rclone("lsf", "--include=*-000001-*", "s3:backups/prod")
                            .matches("\\S+\\.changes\n"));

            BuiltProgram.Result second = program.script(
                    "QUORATE_HOME=$HOME/other exec \"$QUORATE\" snapshot follow \"$@\"",
                    Map.of(),
                    Stream.concat(Stream.of(destination), etcd.etcdctlFlags().stream())
                            .toList());

            assertThat(second.error()).contains("is writing to " + destination);
            agent.stop();
            assertThat(program.run("snapshot", "verify", destination).output())
                    .hasLineCount(1)
                    .contains("1 to 16");
            assertThat(drill(program, destination)).contains("restored, 15, ", "passed");
        }
    }

    private static String drill(BuiltProgram program, String destination) throws Exception {
        String path = EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent() + ":" + System.getenv("PATH");
        BuiltProgram.Result drill =
                program.script("exec \"$QUORATE\" snapshot drill \"$1\"", Map.of("PATH", path), List.of(destination));
        return drill.output() + drill.error();
    }

    @Tag("long")
    @Test
    void copiesAndPrunesPlainSnapshots() throws Exception {
        BuiltProgram program = new BuiltProgram(home);
        try (S3Server s3 = new S3Server(home);
                EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            for (String name : List.of("old.db", "new.db")) {
                String file = home.resolve(name).toString();
                String line =
                        "put key value; snapshot save %s; snapshot copy %1$s rclone:s3:backups/plain".formatted(file);
                assertThat(program.run("--endpoints=" + etcd.endpoints().getFirst(), "-c", line)
                                .status())
                        .isZero();
            }

            BuiltProgram.Result pruned =
                    program.run("snapshot", "prune", "rclone:s3:backups/plain", "--keep=1", "--yes");

            assertThat(pruned.output()).as(pruned.error()).startsWith("old.db, ");
            assertThat(s3.rclone("lsf", "s3:backups/plain")).isEqualTo("new.db\nnew.db.json\n");
        }
    }
}
