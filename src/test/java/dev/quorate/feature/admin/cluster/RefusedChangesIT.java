package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.member.AddMember;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that is refused leaves the cluster file as it was, and nothing unfinished. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RefusedChangesIT {
    @TempDir
    static Path home;

    @StartedCluster
    private static LocalCluster cluster;

    @BeforeAll
    static void saveSnapshot() {
        program().scriptSucceeds("cluster up lab --yes; snapshot save " + home.resolve("backup.db"));
    }

    @Order(1)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster grow etcd4=LOST",
                "cluster grow etcd4=FREE etcd5=LOST lab",
                "member replace etcd2 --host LOST",
                "cluster migrate etcd2=LOST",
                "recover restore HOME/backup.db --host etcd2=LOST",
                "recover force-new-cluster --from etcd1 --host etcd2=LOST"
            })
    void becauseOfTheNewHost(String command) throws IOException {
        Files.createDirectories(directory().drill());
        Files.writeString(directory().lostHosts(), address(9) + "\n");

        assertRefused(command, "host");
    }

    @Order(2)
    @ParameterizedTest
    @CsvSource({
        "cluster up --option election-timeout=1, election-timeout",
        "cluster up --file HOME/other.yaml, 3.4",
        "cluster upgrade 3.4.23, 3.4.23",
        "cluster downgrade 3.6.16, 3.6.16",
        "cluster grow etcd4=FREE etcd4=LOST, already used",
        "cluster grow etcd4=FREE etcd5=FREE, same address",
        "cluster grow etcd4=FREE@, empty"
    })
    void becauseOfItsSettings(String command, String reason) throws IOException {
        Files.writeString(
                home.resolve("other.yaml"),
                Files.readString(directory().file())
                        .replace("version: " + EtcdBinaries.V3_5, "version: " + EtcdBinaries.V3_4));

        assertRefused(command, reason);
    }

    @Order(2)
    @Test
    void becauseAnotherMemberIsJoining() throws Exception {
        program().commandSucceeds("member add other --learner --peer-urls https://%s:2380 --yes".formatted(address(7)));

        assertRefused("cluster grow etcd4=FREE", "still a learner");

        Member learner = cluster.state().listed().stream()
                .filter(Member::learner)
                .findFirst()
                .orElseThrow();
        program().commandSucceeds("member remove %s --yes".formatted(learner.hexId()));
    }

    @Order(3)
    @Test
    void becauseAMemberIsDown() throws Exception {
        StopMember.regardlessOfQuorum(cluster.layout("etcd3").node()).apply();

        assertRefused("cluster shrink etcd1", "quorum"); // one of them is the leader
        assertRefused("cluster shrink etcd2", "quorum");

        program().commandSucceeds("cluster up --yes");
    }

    @Order(4)
    @Test
    void eachMemberOfAnInterruptedGrowCanBeAbandonedOrContinued() throws Exception {
        NewMembers members = NewMembers.parse(List.of("etcd4=" + address(4) + ",localhost", "etcd5=" + address(5)));
        KnownCluster larger = members.addTo(cluster.known().saved());
        PlanListener killed = new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step.unwrapped() instanceof AddMember) {
                    throw new IllegalStateException("killed");
                }
            }
        };
        assertThatThrownBy(() -> TestRuns.change(
                        cluster.operations(), larger, ClusterUp.growing(members.in(larger), PlanOptions.NONE), killed))
                .hasMessageContaining("killed");
        cluster.changed(_ -> larger.spec());

        program()
                .commandSucceeds(UnfinishedOperations.of(directory())
                                .getLast()
                                .commands()
                                .toAbandon() + " --yes");
        program()
                .commandSucceeds(UnfinishedOperations.of(directory())
                                .getFirst()
                                .commands()
                                .toContinue() + " --yes");

        assertThat(UnfinishedOperations.of(directory())).isEmpty();
        assertThat(cluster.state().votes().healthy()).isEqualTo(4);
        assertThat(cluster.known().saved().member("etcd4").names()).containsExactly("localhost");
    }

    private static void assertRefused(String command, String reason) throws IOException {
        String before = Files.readString(directory().file());

        Program.Result result = program()
                .commandFails(
                        command.replace("LOST", address(9))
                                        .replace("FREE", address(8))
                                        .replace("HOME", home.toString()) + " --yes");

        String after = Files.readString(directory().file());
        Files.writeString(directory().file(), before); // for the next case
        assertThat(after).as(command).isEqualTo(before);
        assertThat(result.errorText()).contains(reason);
        assertThat(UnfinishedOperations.of(directory())).isEmpty();
    }

    private static String address(int number) {
        return cluster.known().member("etcd1").address().replaceFirst("1$", "" + number);
    }

    private static ClusterDirectory directory() {
        return cluster.known().clusterDirectory();
    }

    private static Program program() {
        return new Program(home).findingEtcd();
    }
}
