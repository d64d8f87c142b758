package dev.quorate.feature.admin.cluster;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.runner.ClusterServices;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.OldData;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.output.Visible;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the old data on the hosts, and what may be deleted. It also works while the cluster is down.
 *
 * @param unread a message for each host that could not be searched completely
 */
record OldDataSurvey(List<OldDataView.Row> rows, List<String> unread) {

    static OldDataSurvey of(ClusterServices access, KnownCluster cluster) throws InterruptedException {
        try (ClusterHosts.Hosts open = access.hosts().open(cluster.spec())) {
            OperationContext context = access.readOnly(cluster, open);
            KnownMembership known = OldDataCleanup.membership(context);
            RunningCluster running = context.etcd(); // only this thread knows the login of the command
            List<OldDataSurvey> found =
                    ParallelWork.onHosts(context.all(), member -> of(member.node(), running, known));
            return new OldDataSurvey(
                    found.stream().flatMap(host -> host.rows().stream()).toList(),
                    found.stream().flatMap(host -> host.unread().stream()).toList());
        }
    }

    private static OldDataSurvey of(Node node, RunningCluster cluster, KnownMembership known)
            throws InterruptedException {
        var found = new OldDataSurvey(new ArrayList<>(), new ArrayList<>());
        try {
            for (OldData old : OldData.of(node)) {
                found.add(old, new OldDataProof(old, cluster, known));
            }
        } catch (OperatorException e) {
            found.unread.add("cannot search the host of %s: %s"
                    .formatted(node.name(), e.failure().what()));
        }
        return found;
    }

    private void add(OldData old, OldDataProof proof) throws InterruptedException {
        try {
            OldData.Facts facts = old.facts();
            rows.add(new OldDataView.Row(old, facts, proof.refusal(facts)));
        } catch (OperatorException e) {
            unread.add("cannot read %s on %s: %s"
                    .formatted(old.directory(), old.node().name(), e.failure().what()));
        }
    }

    List<OldDataView.Row> deletable() {
        return rows.stream().filter(row -> row.refusal().isEmpty()).toList();
    }

    /** Why directories are kept, with each remedy once. */
    List<String> refusals() {
        Map<String, List<String>> byRemedy = new LinkedHashMap<>();
        for (OldDataView.Row row : rows) {
            row.refusal()
                    .ifPresent(refusal -> byRemedy.computeIfAbsent(refusal.remedy(), _ -> new ArrayList<>())
                            .add("%s: %s is kept, because %s"
                                    .formatted(
                                            row.member(),
                                            row.data().parts().getFirst().getFileName(),
                                            refusal.reason())));
        }
        return byRemedy.entrySet().stream()
                .flatMap(each -> Stream.concat(each.getValue().stream(), Stream.of("hint: " + each.getKey())))
                .map(Visible::line)
                .toList();
    }

    /** @throws OperatorException if the list may be incomplete */
    void requireComplete() {
        if (!unread.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    unread.stream().map(Visible::line).collect(Collectors.joining("\n")),
                    Hint.fix("check that you can log in to the host, and read its files as root")
                            .thenRepeat());
        }
    }
}
