package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.change.runtime.systemd.WriteUnit;
import dev.quorate.change.step.host.ContentComparison;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnitAdditionsTest {

    private static final Path UNIT = Path.of("/etc/systemd/system/etcd.service");

    private final FakeHost host = new FakeHost("etcd1");
    private final NodeLayout layout = layout();

    @Test
    void whatOthersAddedToAUnitIsTold() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.withFile(UNIT, layout.unit().rendered().content(), FileAccess.PUBLIC)
                .answering(
                        step.shows().line(),
                        shown("no", "enabled")
                                + "DropInPaths=/run/systemd/system/service.d/lxc.conf"
                                + " /etc/systemd/system/etcd.service.d/limits.conf\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.leaving(
                        "enabled",
                        List.of(
                                "/etc/systemd/system/etcd.service.d/limits.conf overrides settings of etcd.service and is"
                                        + " not part of the cluster file. To keep these settings, add them to the cluster file. Then"
                                        + " delete this file")));
    }

    @Test
    void anAdditionThatSystemdHasNotReadIsReadByIt() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.withFile(UNIT, layout.unit().rendered().content(), FileAccess.PUBLIC)
                .answering(
                        step.shows().line(),
                        shown("no", "enabled")
                                + "DropInPaths=\nOnDisk=/etc/systemd/system/etcd.service.d/limits.conf\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "systemd has not loaded the unit yet", List.of("systemctl enable etcd.service")));
    }

    @Test
    void anAdditionThatIsGoneIsTakenFromSystemdAndTheUnitMarkedAsChanged() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        String limits = "/etc/systemd/system/etcd.service.d/limits.conf";
        host.withFile(UNIT, layout.unit().rendered().content(), FileAccess.PUBLIC)
                .answering(
                        step.shows().line(),
                        shown("yes", "enabled") + "DropInPaths=" + limits + "\nGone=" + limits + "\n")
                .answering("touch " + UNIT, "")
                .answering("systemctl enable etcd.service", "");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "systemd still has the removed unit loaded",
                        List.of(
                                Change.removed(limits.toString()),
                                Change.of("touch " + UNIT),
                                Change.of("systemctl enable etcd.service"))));
        step.apply();

        assertThat(host.changes()).containsExactly("run touch " + UNIT, "run systemctl enable etcd.service");
    }

    @Test
    void aLimitThatTheProcessDoesNotHaveIsToldAndIsNoDifference() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.withFile(UNIT, layout.unit().rendered().content(), FileAccess.PUBLIC)
                .answering(
                        step.shows().line(), shown("no", "enabled") + "DropInPaths=\nLimit=LimitNOFILE=65536:20000\n");

        assertThat(step.inspect()).isInstanceOfSatisfying(StepState.Done.class, done -> {
            assertThat(done.differs()).isFalse();
            assertThat(done.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("LimitNOFILE=65536 of etcd.service is not in effect: the process has 20000");
        });
        assertThat(step.within(EditScope.ESSENTIALS).inspect())
                .as("in a repair")
                .isEqualTo(StepState.done("enabled"));
    }

    @Test
    void aUnitThatWasMaskedIsCalledSo() throws Exception {
        WriteUnit step = new WriteUnit(host, layout.unit(), false, ContentComparison.LITERAL);
        host.withFile(UNIT, "", FileAccess.PUBLIC);

        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.why())
                                .isEqualTo(UNIT + " is empty, which is how 'systemctl mask' leaves it"));
    }

    private static String shown(String reload, String enabled) {
        return "LoadState=loaded\nUnitFileState=%s\nNeedDaemonReload=%s\nFragmentPath=%s\n"
                .formatted(enabled, reload, UNIT);
    }

    private NodeLayout layout() {
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        ClusterSpec spec = ClusterSpec.of("demo", List.of(member, NodeSpec.of("etcd2", "10.0.0.2")));
        return new NodeLayout(spec, member, host, State.NEW, false);
    }
}
