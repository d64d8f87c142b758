package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test is the operator: it starts the member with the settings that {@code member replace} prints. */
class ReplaceWithoutHostsIT {

    @TempDir
    private Path home;

    private final List<String> notes = new CopyOnWriteArrayList<>();

    @Tag("core")
    @Test
    void replacesAMemberThatLostItsDataAndContinuesAfterEachInterruption() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start()) {
            Program program = program(etcd.etcdctlFlags());
            EtcdServer lost = etcd.server(2);
            program.commandSucceeds("put kept 1");
            etcd.awaitVersions();
            lost.loseData();
            lost.start();
            Waits.await("the failed start")
                    .until(() -> Files.readString(lost.log()).contains("already been bootstrapped"));

            assertThat(program.commandFails("member replace etcd2 --yes").errorText())
                    .contains("etcd3 is not responding");
            assertThat(program.commandFails("member replace etcd9 --yes").errorText())
                    .contains("no member named");
            assertThat(program.commandSucceeds("member replace etcd3 --dry-run").output())
                    .contains("member remove etcd3", "--peer-urls=" + lost.peerUrl() + " --learner");
            assertThat(members(etcd)).contains("etcd2", "etcd3");

            for (String moment : List.of(
                    ".* Save a snapshot of .*: done.*", ".* Remove .* from the cluster: done.*", "Waiting up to.*")) {
                interruptAt(etcd, moment);
            }
            assertThat(members(etcd)).containsOnlyOnce("unstarted").doesNotContain("etcd3");
            join(etcd, program, lost);

            try (Stream<Path> files = Files.walk(home)) {
                assertThat(files.map(Path::toString))
                        .anyMatch(file -> file.matches(".*/before-removing-etcd3-.*\\.db"))
                        .noneMatch(file -> file.contains("/replacements/"));
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5_OLD, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void replacesTheLeaderWithTlsAndAuthentication(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.require(version))
                .members(3)
                .mutualTls()
                .peerTls()
                .start()) {
            program(etcd.etcdctlFlags()).commandSucceeds("put kept 1");
            etcdctl(etcd, "user", "add", "root:secret");
            etcdctl(etcd, "user", "grant-role", "root", "root");
            EtcdServer leader = etcd.server(etcd.leader());
            etcdctl(etcd, "auth", "enable");

            join(etcd, program(etcd.etcdctlFlags()).with("ETCDCTL_USER", "root:secret"), leader, "--user=root:secret");
        }
    }

    @Test
    void replacesAMemberThatAnswersForAClusterOfItsOwn() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_6).members(3).start()) {
            program(etcd.etcdctlFlags()).commandSucceeds("put kept 1");
            etcd.awaitVersions();
            EtcdServer stray = etcd.server(0);
            stray.loseData();
            stray.startWith("--initial-cluster=etcd1=" + stray.peerUrl());
            stray.awaitHealthy();

            join(etcd, program(etcd.etcdctlFlags()), stray);
        }
    }

    private void join(EtcdCluster etcd, Program program, EtcdServer member, String... login) throws Exception {
        notes.clear();
        Program.Running running = program.start("member", "replace", member.name(), "--yes");
        running.await("the instructions").until(() -> notes.stream().anyMatch(note -> note.startsWith("Waiting")));
        member.loseData();
        member.startWithVariables(notes.stream()
                .map(String::strip)
                .filter(note -> note.startsWith("ETCD_"))
                .toList());

        Program.Result result = running.result();
        assertThat(result.status()).as(result.errorText()).isZero();
        member.awaitHealthy();
        assertThat(members(etcd, login).lines()).hasSize(3).allMatch(line -> line.matches(".*, started, .*, false"));
        List<String> get =
                new ArrayList<>(List.of(EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(), "get", "kept"));
        get.add("--endpoints=" + etcd.endpoints().get(etcd.servers().indexOf(member)));
        get.addAll(etcd.etcdctlFlags().subList(1, etcd.etcdctlFlags().size()));
        get.addAll(List.of(login));
        assertThat(Shell.run(home, get)).isEqualTo("kept\n1\n");
    }

    private void interruptAt(EtcdCluster etcd, String note) throws Exception {
        Program program = program(etcd.etcdctlFlags()).noting(line -> {
            if (line.matches(note)) {
                Thread.currentThread().interrupt();
            }
        });

        Program.Result result =
                program.start("member", "replace", "etcd3", "--yes").result();

        assertThat(result.status()).as(result.errorText()).isEqualTo(ExitCode.INTERRUPTED.status());
    }

    private String members(EtcdCluster etcd, String... login) {
        return etcdctl(
                etcd,
                Stream.concat(Stream.of("member", "list"), Stream.of(login)).toArray(String[]::new));
    }

    private String etcdctl(EtcdCluster etcd, String... words) {
        List<String> command =
                new ArrayList<>(List.of(EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString()));
        command.addAll(etcd.etcdctlFlags());
        command.add("--command-timeout=60s");
        command.add("--dial-timeout=20s");
        command.addAll(List.of(words));
        return Shell.run(home, command);
    }

    private Program program(List<String> flags) {
        return new Program(home)
                .withLeadingOptions(flags)
                .withTimeouts("20s", "60s")
                .noting(notes);
    }
}
