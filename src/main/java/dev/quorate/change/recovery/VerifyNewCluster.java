package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.member.WriteReadCheck;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proves that all members belong to one cluster, that it has no others, that they serve the restored data, and that a key written
 * through one is read through all.
 */
final class VerifyNewCluster implements Step {

    /** The default of {@code --bump-revision}. An operator who chose a smaller one needs no explanation. */
    private static final long RAISED = 1_000_000_000;

    private final RunningCluster cluster;
    private final List<Node> nodes;
    private final RestoredData restored;
    private final Supplier<Optional<String>> serving;
    private final List<String> warnings = new ArrayList<>();
    private boolean verified;
    private String note = "";

    /** The note, as long as nothing unusual has been added. */
    private String routine = "";

    /** @param serving called after the verification; returns what else the operator is told then */
    VerifyNewCluster(
            RunningCluster cluster, List<Node> nodes, RestoredData restored, Supplier<Optional<String>> serving) {
        this.serving = serving;
        this.restored = restored;
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("verify cluster", cluster.name());
    }

    @Override
    public StepState inspect() {
        return verified
                ? StepState.done(note)
                : StepState.needed(
                        "check the cluster ID, the member list and the restored keys, then write, read and delete a key");
    }

    @Override
    public void apply() throws InterruptedException {
        warnings.addAll(restored.compareFiles(nodes));
        try (EtcdClient client = cluster.connect()) {
            long id = only(client.endpoints().stream()
                    .map(endpoint ->
                            client.maintenance().status(endpoint).header().clusterId())
                    .collect(Collectors.toSet()));
            requireMembers(client);
            long revision = revision(client);
            note = "cluster %x, revision %d%s"
                    .formatted(id, revision, revision >= RAISED ? " (raised so that clients notice the new data)" : "");
            routine = note;
            disarmOldAlarms(client);
            restored.compareKeys(client).ifPresent(warnings::add);
            new WriteReadCheck(cluster.name(), nodes, cluster.clients(), cluster.settings()).apply();
        } catch (OperatorException e) {
            if (!e.failure().refusal().isAboutLogin()) {
                throw e;
            }
            note = "cluster %x; no key was compared and no test key was written, because authentication is enabled"
                    .formatted(clusterIdOnDisk());
        }
        serving.get().ifPresent(warnings::add);
        verified = true;
    }

    /**
     * Alarms are part of the data, so those of the old members stop the new ones. etcd raises NOSPACE again if the database is
     * still full. Whether to serve data that may be corrupt is left to the operator.
     */
    private void disarmOldAlarms(EtcdClient client) {
        List<Alarm> alarms = client.maintenance().alarms().alarms();
        if (alarms.stream().anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the CORRUPT alarm was active when this data was saved, so it may contain wrong values",
                    "restore an older snapshot, or accept this data: alarm disarm --context " + cluster.name());
        }
        alarms.forEach(client.maintenance()::disarm);
        if (!alarms.isEmpty()) {
            note += "; the old cluster's NOSPACE alarm was disarmed";
        }
    }

    /** With authentication, some releases tell their status only to root. */
    private long clusterIdOnDisk() throws InterruptedException {
        return only(Survivors.of(Survivor.among(nodes), KnownMembership.of(1)).found().stream()
                .map(member -> member.data().clusterId())
                .collect(Collectors.toSet()));
    }

    private static long only(Set<Long> ids) {
        if (ids.size() != 1) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the members are in different clusters: "
                            + ids.stream().map(Long::toHexString).collect(Collectors.joining(", ")),
                    "run endpoint status to see the cluster of each member");
        }
        return ids.iterator().next();
    }

    private static long revision(EtcdClient client) {
        return client.maintenance()
                .status(client.endpoints().getFirst())
                .header()
                .revision();
    }

    private void requireMembers(EtcdClient client) {
        Set<String> expected = nodes.stream().map(Node::name).collect(Collectors.toCollection(TreeSet::new));
        Set<String> found = client.membership().list(false).members().stream()
                .map(Member::name)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!found.equals(expected)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the members are %s, but should be %s"
                            .formatted(String.join(", ", found), String.join(", ", expected)),
                    "run member list to see the members");
        }
    }

    @Override
    public List<String> details() {
        return List.of(routine);
    }

    @Override
    public List<String> notes() {
        return Stream.concat(Stream.of(note), warnings.stream()).toList();
    }
}
