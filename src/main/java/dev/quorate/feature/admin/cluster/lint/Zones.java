package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The loss of one zone or host must not cost the quorum. */
final class Zones implements Check<ClusterSpec> {

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        Map<String, List<Integer>> zones = new LinkedHashMap<>();
        List<String> without = new ArrayList<>();
        for (int index = 0; index < spec.members().size(); index++) {
            NodeSpec member = spec.members().get(index);
            if (member.zone().isPresent()) {
                zones.computeIfAbsent(member.zone().get(), zone -> new ArrayList<>())
                        .add(index);
            } else {
                without.add(member.name());
            }
        }
        zones.forEach((zone, members) -> zone(spec, zone, members, zones.size(), findings));
        if (!zones.isEmpty() && !without.isEmpty()) {
            findings.note(
                    "members",
                    String.join(", ", without) + " has no zone, so the effect of losing a zone is unknown",
                    "set zone for each member: its rack, room or data center");
        }
        sharedHosts(spec, findings);
    }

    private static void zone(ClusterSpec spec, String zone, List<Integer> members, int zones, Findings findings) {
        int all = spec.members().size();
        int left = all - members.size();
        int needed = new Quorum(all, all).needed();
        if (left >= needed || all == 1) {
            return;
        }
        findings.warning(
                "members[" + members.getFirst() + "].zone",
                "if zone %s fails, %d of %d members are left and %d are needed: no quorum"
                        .formatted(zone, left, all, needed),
                zones < 3
                        ? "spread the members over three zones: with two, losing the larger one loses the quorum"
                        : "move members from " + zone + " to the other zones");
    }

    private static void sharedHosts(ClusterSpec spec, Findings findings) {
        Map<String, String> hosts = new LinkedHashMap<>();
        for (int index = 0; index < spec.members().size(); index++) {
            NodeSpec member = spec.members().get(index);
            String way = member.sshHost() + ":" + spec.sshTo(member).port().orElse(22);
            String before = hosts.putIfAbsent(way, member.name());
            if (before != null) {
                findings.blocker(
                        "members[" + index + "].host",
                        member.name() + " and " + before + " are on the same host, " + member.sshHost(),
                        "give each member a host of its own");
            }
        }
    }
}
