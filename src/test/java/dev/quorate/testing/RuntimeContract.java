package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.node.Definitions;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What every {@link MemberRuntime} must do. A test that has a healthy cluster of three runs it on one member, so that it needs no hosts
 * of its own.
 */
public record RuntimeContract(NodeLayout layout) {

    /** Something that a test does to the member while it is stopped. */
    @FunctionalInterface
    public interface WhileStopped {
        void check(Node node) throws InterruptedException;
    }

    public void check() throws InterruptedException {
        check(_ -> {});
    }

    /** For a runtime that cannot pause a member. */
    public void checkWithoutPause() throws InterruptedException {
        knowsTheMember(layout.node());
        staysStoppedWithItsDataAndProgramsInReach(layout.node());
        startsAndCrashes(layout.node());
    }

    /** Leaves the member running. */
    public void check(WhileStopped more) throws InterruptedException {
        Node node = layout.node();
        knowsTheMember(node);
        pauses(node);
        staysStoppedWithItsDataAndProgramsInReach(node);
        more.check(node);
        startsAndCrashes(node);
    }

    private void knowsTheMember(Node node) throws InterruptedException {
        MemberRuntime runtime = layout.runtime();
        assertThat(runtime.manager()).isEqualTo(layout.spec().service().manager());
        assertThat(node.state()).isEqualTo(ServiceStatus.State.RUNNING);
        assertThat(node.services().logTail(node.service(), 5)).isNotEmpty();
        assertThat(node.programs().judge(node.programs().version().orElseThrow()))
                .isInstanceOf(StepState.Done.class);
        assertThat(node.host().files().list(node.programs().directory())).contains("etcd");
        assertThat(runtime.definitions().definition(layout).obstacle()).isEmpty();
        assertThat(runtime.definitions().risks(layout)).isEqualTo(new Definitions.SettingRisks(List.of(), List.of()));
        matchesItsFiles(runtime);
        offersWhatItsOwnerAllows();
    }

    private void matchesItsFiles(MemberRuntime runtime) throws InterruptedException {
        List<Step> steps = Stream.of(
                        runtime.settings().writeConfiguration(layout, "contract", EditScope.EVERYTHING),
                        runtime.settings().writeService(layout, EditScope.EVERYTHING),
                        runtime.definitions().checkDefinition(layout, false, false),
                        runtime.definitions().checkOtherEtcd(layout))
                .flatMap(Optional::stream)
                .toList();
        assertThat(steps).isNotEmpty();
        for (Step step : steps) {
            assertThat(step.inspect()).as(step.title()).isInstanceOf(StepState.Done.class);
        }
    }

    /** A command that is not refused relies on these. It needs no host. */
    public void offersWhatItsOwnerAllows() {
        MemberRuntime runtime = layout.runtime();
        MemberOwner owner = runtime.owner();
        assertThat(runtime.installation().removeService().isEmpty()).isNotEqualTo(owner.allows(OwnerTask.REMOVE));
        assertThat(runtime.settings()
                        .writeConfiguration(layout, "", EditScope.EVERYTHING)
                        .isPresent())
                .isEqualTo(owner.allows(OwnerTask.CONFIGURE));
        assertThat(runtime.settings().writeService(layout, EditScope.EVERYTHING).isPresent())
                .isEqualTo(owner.allows(OwnerTask.CONFIGURE));
        assertThat(runtime.settings().join(layout, ""))
                .isNotEmpty()
                .allSatisfy(join ->
                        assertThat(join.step().apply(layout).isPresent()).isEqualTo(owner.allows(OwnerTask.CONTROL)));
        assertThat(runtime.lifeCycle().forcedStart(layout.node()).isPresent())
                .isEqualTo(owner.allows(OwnerTask.FORCE_IN_PLACE));
        assertThat(runtime.lifeCycle()
                        .scriptSupport(layout, Path.of("/etc/contract"))
                        .isPresent())
                .isEqualTo(owner.allows(OwnerTask.SCHEDULE));
        assertThat(runtime.site().hasSshHosts())
                .isEqualTo(owner.allows(OwnerTask.LOG_IN))
                .isEqualTo(owner.allows(OwnerTask.KEEP_SNAPSHOTS));
    }

    private static void pauses(Node node) throws InterruptedException {
        node.services().pause(node.service());
        Waits.await("the pause").until(() -> node.state() == ServiceStatus.State.PAUSED);
        node.services().resume(node.service());
        Waits.await("the end of the pause").until(() -> node.state() == ServiceStatus.State.RUNNING);
    }

    private static void staysStoppedWithItsDataAndProgramsInReach(Node node) throws InterruptedException {
        node.services().stop(node.service());
        node.services().stop(node.service());
        assertThat(node.status().inactive()).isTrue();
        assertThat(node.readData()).get().matches(DataDirectory::startable);

        Path free = MemberStorage.workDirectory(node);
        node.host().files().makeDirectory(free, FileAccess.PRIVATE_DIRECTORY);
        Path etcd = node.programs().provide("etcd", free).resolve("etcd");
        assertThat(EtcdProgram.versionAt(node.host(), etcd))
                .contains(node.program().version());
        node.host().files().delete(free);
    }

    private static void startsAndCrashes(Node node) throws InterruptedException {
        node.services().start(node.service());
        long first = pid(node).orElseThrow();
        node.services().start(node.service());
        assertThat(pid(node)).contains(first);

        node.services().kill(node.service());
        Waits.await("the crash").until(() -> !pid(node).equals(Optional.of(first)));
        node.services().start(node.service());
        Waits.await("the next start").until(() -> node.state() == ServiceStatus.State.RUNNING);
    }

    private static Optional<Long> pid(Node node) throws InterruptedException {
        return node.status().process().map(ServiceStatus.Running::pid);
    }
}
