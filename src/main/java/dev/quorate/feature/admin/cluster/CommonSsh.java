package dev.quorate.feature.admin.cluster;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;

/** Moves SSH settings that all members share from the members to the cluster. */
final class CommonSsh {

    private CommonSsh() {}

    static ClusterSpec lifted(ClusterSpec spec) {
        if (spec.members().stream().map(NodeSpec::ssh).distinct().count() != 1) {
            return spec;
        }
        SshSpec common = spec.members().getFirst().ssh();
        return spec.withMembers(spec.members().stream()
                        .map(member -> member.withSsh(SshSpec.UNSET))
                        .toList())
                .withSsh(common.overlaidBy(spec.ssh()));
    }
}
