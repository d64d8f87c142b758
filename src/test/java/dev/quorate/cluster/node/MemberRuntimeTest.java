package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.step.host.CheckHost;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.ServiceSpec.Manager;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.RuntimeContract;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberRuntimeTest {

    private static NodeLayout layout(Manager kind) {
        String service = switch (kind) {
            case SYSTEMD -> "manager: systemd";
            case PROCESS -> "manager: process";
            case STATIC_POD -> "manager: static-pod";
            case CONTAINER -> "manager: container";
            case K3S -> "manager: k3s";
            case RKE2 -> "manager: rke2";
            case STATEFULSET -> "manager: statefulset, context: prod, namespace: default";
        };
        ClusterDocument file = ClusterDocument.parse(Path.of("cluster.yaml"), """
                name: prod
                members: [{name: etcd-0, address: 127.0.0.1%s}]
                etcd: {version: 3.5.15, source: present}
                service: {%s}
                configuration: {form: flags}
                """.formatted(
                        kind == Manager.CONTAINER ? ", container: {name: etcd}" : "", service));
        return new NodeLayout(
                file.spec(),
                file.spec().members().getFirst(),
                new FakeHost("etcd-0"),
                MemberSettings.State.EXISTING,
                true);
    }

    @ParameterizedTest
    @EnumSource(Manager.class)
    void offersWhatItsOwnerAllows(Manager kind) {
        new RuntimeContract(layout(kind)).offersWhatItsOwnerAllows();
    }

    /** Its unit, its account and its ports are in the container, so only its volume is checked on the host. */
    @ParameterizedTest
    @EnumSource(names = {"CONTAINER", "STATEFULSET"})
    void aHostOfAnIsolatedMemberIsNeitherPreparedNorAskedAboutItsStart(Manager kind) throws Exception {
        NodeLayout layout = layout(kind);
        Isolation isolation = layout.runtime().isolation();

        assertThat(isolation.directories(layout)).isEmpty();
        assertThat(isolation.refusalOfStart(layout.node())).isEmpty();
        assertThat(isolation.checkHost(layout.node(), layout.needs(), Optional.empty()))
                .isInstanceOf(CheckHost.OfVolumes.class);
    }
}
