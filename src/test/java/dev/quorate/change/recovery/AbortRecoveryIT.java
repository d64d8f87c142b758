package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.quorate.Program;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore is interrupted, and the operator gives the restore up. */
@Timeout(300)
class AbortRecoveryIT {
    @TempDir
    private Path home;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Tag("long")
    @Test
    void putsTheOldDataBackIfTheNewClusterCannotHaveServed() throws Exception {
        RecoveryRecord record = interruptedAfter(StopMember.TITLE);
        record.staged(cluster.layout("etcd1").node()).replace();
        assertThat(program().runScript("status; get kept").error())
                .anyMatch(line -> line.contains("a recovery has not finished"));
        Program.Result up = program().runScript("cluster up lab --dry-run");
        assertThat(up.output() + up.error()).contains("a recovery has not finished");
        assertThat(program().runScript("cluster up lab --yes").error())
                .anyMatch(line -> line.contains("only some members have their new data"));

        assertThat(program().runScript("recover abort --yes").error())
                .anyMatch(line -> line.contains("all members have their old data again"));

        assertThat(program().runScript("cluster up lab --yes; recover").output())
                .contains("lab: healthy");
        assertThat(cluster.missing(List.of("kept", "later"))).isEmpty();
        assertThat(program().runScript("recover abort --yes").error())
                .anyMatch(line -> line.contains("no record of an unfinished recovery"));
    }

    @Test
    void aRebootBetweenOldAndNewDataServesNoEmptyCluster() throws Exception {
        RecoveryRecord record = interruptedAfter(StopMember.TITLE);
        List<Node> nodes = Stream.of("etcd1", "etcd2", "etcd3")
                .map(member -> cluster.layout(member).node())
                .toList();
        for (Node node : nodes) {
            node.host()
                    .changeFiles(
                            MemberStorage.of(node, record.mark()).getFirst().clearing());
        }

        for (Node node : nodes) {
            node.host().services().start(node.service());
        }

        await().atMost(Duration.ofSeconds(60)).until(() -> !Node.states(nodes).contains(ServiceStatus.State.RUNNING));
        assertThat(program()
                        .runScript("recover abort --yes; cluster up lab --yes; recover")
                        .output())
                .contains("lab: healthy");
        assertThat(cluster.missing(List.of("kept", "later"))).isEmpty();
    }

    @Tag("long")
    @Test
    void keepsTheNewDataOfAMajority() throws Exception {
        interruptedAfter(ReplaceData.TITLE);

        assertThat(program().runScript("recover abort --yes").error())
                .anyMatch(line -> line.contains("the new cluster keeps the new data"));

        assertThat(program().runScript("cluster up lab --yes; recover").output())
                .contains("lab: healthy");
        assertThat(cluster.missing(List.of("kept", "later"))).containsExactly("later");
    }

    @Tag("long")
    @Test
    void advisesToAbortIfTheClusterTurnsOutNotToBeLost() throws Exception {
        cluster = LocalCluster.of(home, 3);
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes; put kept 1");
        cluster.close();
        Path log = cluster.layout("etcd1").node().logDirectory();
        Path hidden = Files.move(log, home.resolve("hidden"));
        cluster.host("etcd3").files().delete(cluster.layout("etcd3").node().logDirectory());
        var force = new ForceNewCluster(
                "lab",
                new Recovery(PlanOptions.NONE, 1000, "fresh", Set.of(), Clock.systemUTC()),
                Optional.empty(),
                Optional.empty());
        NodeSpec survivor = cluster.known().member("etcd2");
        PlanListener regainingData = new PlanListener() {
            @Override
            public void stageFinished(Stage finished, List<StepOutcome> outcomes, Duration took) {
                if (finished.title().equals("record recovery")) {
                    assertThat(force.wayBack(cluster.known(), survivor).orElseThrow())
                            .contains("run the same command again");
                    assertThat(hidden.toFile().renameTo(log.toFile())).isTrue();
                }
            }
        };

        OperatorException refusal = catchThrowableOfType(
                OperatorException.class,
                () -> TestRuns.change(cluster.operations(), cluster.known(), force, regainingData));

        assertThat(refusal).hasMessageContaining("the cluster is not lost");
        assertThat(force.explained(cluster.known(), refusal).failure().hint())
                .isEqualTo("run 'recover abort lab' and then 'recover lab'")
                .isEqualTo(force.wayBack(cluster.known(), survivor).orElseThrow());
        var unrelated = OperatorException.of(ExitCode.IO, "cannot write a file", "free some space");
        assertThat(force.explained(cluster.known(), unrelated).failure().hint()).isEqualTo("free some space");
        assertThat(program().runScript("recover abort lab --yes; recover lab").output())
                .contains("do: cluster up");
    }

    @Tag("long")
    @Test
    void aRestoreBeginsAgainIfAMemberHasGotOtherDataSince() throws Exception {
        RecoveryRecord record = interruptedAfter(StopMember.TITLE);
        Node first = cluster.layout("etcd1").node();
        record.staged(first).replace();
        Files.move(first.data(), home.resolve("restored"));
        Files.move(record.staged(first).parked().getFirst().resolve("member"), first.data());

        program().scriptSucceeds("recover restore %s --bump-revision 1000 --yes".formatted(home.resolve("backup.db")));

        assertThat(cluster.missing(List.of("kept", "later"))).containsExactly("later");
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
    }

    /** The members with the new data are the majority, or the minority. */
    @ParameterizedTest
    @CsvSource({"etcd1 etcd2, etcd3, have its data", "etcd3, etcd3, did not take effect"})
    void aRecoveryEndsWhenTheClusterWasRepairedInAnotherWay(String replaced, String rebuilt, String note)
            throws Exception {
        RecoveryRecord record = interruptedAfter(StopMember.TITLE);
        List<Node> nodes = Stream.of("etcd1", "etcd2", "etcd3")
                .map(member -> cluster.layout(member).node())
                .toList();
        for (Node node : nodes) {
            if (replaced.contains(node.name())) {
                record.staged(node).replace();
            }
            if (!node.name().equals(rebuilt)) {
                node.host().services().start(node.service());
            }
        }
        program().scriptSucceeds("wait quorum");

        Program.Result repair = program().scriptSucceeds("recover member %s --yes".formatted(rebuilt));

        assertThat(repair.errorText()).contains(note);
        assertThat(program().runScript("recover").output())
                .contains("lab: healthy")
                .doesNotContain("interrupted");
        for (Node node : nodes) {
            assertThat(record.staged(node).hasRemains()).as(node.name()).isFalse();
        }
        assertThat(record.staged(cluster.layout(replaced.split(" ")[0]).node()).parked())
                .isNotEmpty();
        assertThat(cluster.missing(List.of("kept"))).isEmpty();
    }

    @Test
    void aColleagueContinuesWithAnotherCopyOfTheSnapshot() throws Exception {
        RecoveryRecord record = interruptedAfter(StopMember.TITLE);
        record.staged(cluster.layout("etcd1").node()).replace();
        ClusterDirectory directory = cluster.known().clusterDirectory();
        Files.delete(directory.state(StateFile.OWN_RECOVERY).path());
        Path copy = Files.copy(home.resolve("backup.db"), home.resolve("copy.db"));

        String said = program().runScript("recover").output();

        assertThat(said)
                .contains("only some members have their new data", "or: recover abort")
                .doesNotContain("do: recover restore " + home);
        program().scriptSucceeds("recover restore %s --bump-revision 1000 --yes".formatted(copy));
        assertThat(record.clusterId()).hasValue(cluster.state().clusterId());

        // The first operator still has the record, and must not bring the old data back.
        cluster.close();
        Files.writeString(directory.state(StateFile.RECOVERY).path(), record.text());
        assertThat(program().scriptSucceeds("recover abort --yes").errorText())
                .contains("the new cluster keeps the new data");
    }

    @Tag("long")
    @Test
    void aColleagueDoesNotSaveTheSurvivingDataASecondTime() throws Exception {
        cluster = LocalCluster.of(home, 3);
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes; put kept 1; get kept");
        var recovery = new Recovery(PlanOptions.NONE, 1000, "fresh", Set.of(), Clock.systemUTC());
        RecoveryRecord record = interrupt(
                new ForceNewCluster("lab", recovery, Optional.of("etcd1"), Optional.empty()), RestoreData.TITLE);
        record.staged(cluster.layout("etcd1").node()).replace();
        Files.move(cluster.known().clusterDirectory().directory().resolve("snapshots"), home.resolve("elsewhere"));
        String line = "recover force-new-cluster --from etcd1 --bump-revision 1000 --yes";

        assertThat(program().runScript(line).errorText()).contains("saved the surviving data on another machine");
        assertThat(program().runScript("recover").output()).contains("do: recover abort");
        program().scriptSucceeds("recover abort --yes; " + line);

        assertThat(cluster.missing(List.of("kept"))).isEmpty();
    }

    /** The cluster is one of an earlier release, whose members would start empty. */
    private RecoveryRecord interruptedAfter(String stage) throws IOException {
        cluster = LocalCluster.of(home, 3);
        cluster.up();
        Path file = home.resolve("backup.db");
        program().runScript("cluster up lab --yes; put kept 1; snapshot save " + file + "; put later 1");
        for (String member : List.of("etcd1", "etcd2", "etcd3")) {
            cluster.allowEmptyStart(member);
        }
        var recovery = new Recovery(PlanOptions.NONE, 1000, "fresh", Set.of(), Clock.systemUTC());
        return interrupt(new RestoreCluster(cluster.known(), VerifiedSnapshot.of(file), recovery), stage);
    }

    private RecoveryRecord interrupt(RecoveryOperation recovery, String stage) {
        PlanListener interruption = new PlanListener() {
            @Override
            public void stageFinished(Stage finished, List<StepOutcome> outcomes, Duration took) {
                if (finished.title().equals(stage)) {
                    throw new Interruption();
                }
            }
        };
        assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), recovery, interruption))
                .isInstanceOf(Interruption.class);
        return RecoveryRecord.read(cluster.known().clusterDirectory()).orElseThrow();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
