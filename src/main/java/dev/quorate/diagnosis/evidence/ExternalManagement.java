package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.MemberDefinition;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What another system has to do with a member that does not serve.
 *
 * @param obstacle why no plan will work on its host
 * @param foreign whether the obstacle is that the etcd there belongs to a system that is not managed here
 * @param movedTo where the manifest of its pod is, if it is not in the kubelet's directory
 * @param alone see {@link MemberData#beganAlone}
 * @param restored present if its pod runs a separate cluster from another directory
 */
public record ExternalManagement(
        Optional<StepState.Blocked> obstacle,
        boolean foreign,
        Optional<Path> movedTo,
        boolean alone,
        Optional<SeparateRestore> restored) {
    public static final ExternalManagement OWN =
            new ExternalManagement(Optional.empty(), false, Optional.empty(), false, Optional.empty());

    /** Whether it is a static pod whose node has no manifest for it, not even a moved one. */
    public boolean lacksManifest() {
        return obstacle.equals(Optional.of(MemberManifest.missing()));
    }

    public static ExternalManagement of(NodeLayout layout, Optional<DataDirectory> data) throws InterruptedException {
        Optional<Step> other = layout.runtime().definitions().checkOtherEtcd(layout);
        if (other.isPresent() && other.get().inspect() instanceof StepState.Blocked blocked) {
            return new ExternalManagement(Optional.of(blocked), true, Optional.empty(), false, Optional.empty());
        }
        MemberDefinition definition = layout.runtime().definitions().definition(layout);
        return new ExternalManagement(
                definition.obstacle(),
                false,
                definition.movedTo(),
                data.filter(found -> MemberData.beganAlone(
                                layout.member().name(),
                                layout.host(),
                                layout.node().data(),
                                found))
                        .isPresent(),
                definition.restored());
    }
}
