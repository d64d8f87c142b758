package dev.quorate.change.view;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.environment.UserHome;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Says which cluster a plan is for, and which file it was made from.
 *
 * @param command the name of the operation
 * @param name of the cluster
 * @param target its name, the version of etcd, and where the members are
 */
public record PlanHeading(String command, String name, String target, Optional<KnownCluster> known, Plan.Part part) {

    public PlanHeading(String command, String name, String target, Optional<KnownCluster> known) {
        this(command, name, target, known, Plan.Part.WHOLE);
    }

    public PlanHeading forPart(Plan.Part place) {
        return new PlanHeading(command, name, target, known, place);
    }

    public static PlanHeading of(String command, KnownCluster cluster) {
        ClusterSpec spec = cluster.spec();
        EtcdVersion wanted = spec.etcd().version();
        String before = cluster.lastComplete()
                .map(applied -> applied.etcd().version())
                .filter(version -> !version.equals(wanted))
                .map(version -> version + " -> ")
                .orElse("");
        String where = MemberRuntime.of(spec)
                .site()
                .location(spec)
                .map("\n"::concat)
                .orElseGet(() -> ", on "
                        + StepDescription.list(
                                spec.members().stream().map(NodeSpec::address).toList()));
        return new PlanHeading(
                command, cluster.name(), cluster.name() + ", etcd " + before + wanted + where, Optional.of(cluster));
    }

    /** For an operation that reads no cluster file. */
    public static PlanHeading of(String command, String name, ClusterState state) {
        String versions = StepDescription.list(
                state.versions().keySet().stream().map(EtcdVersion::toString).toList());
        List<String> endpoints = state.members().stream()
                .flatMap(member -> member.endpoint().stream())
                .map(Endpoint::authority)
                .toList();
        boolean unnamed = endpoints.contains(name);
        return new PlanHeading(
                command,
                name,
                (unnamed ? "" : name + ", ") + (versions.isEmpty() ? "" : "etcd " + versions + ", ") + "at "
                        + StepDescription.list(endpoints),
                Optional.empty());
    }

    /** @param goal empty if the command says it */
    public Report report(String goal, Invocation invocation) {
        return Report.of((invocation.inner() ? "Repair: " : "Plan: ")
                        + (goal.isEmpty() ? command : "%s (%s)".formatted(goal, command))
                        + (part.equals(Plan.Part.WHOLE) ? "" : ", " + part.text()))
                .row("Cluster", target)
                .row("File", known.map(cluster -> file(cluster, invocation)).orElse(""));
    }

    private String file(KnownCluster cluster, Invocation invocation) {
        Path file = absolute(cluster.document().file());
        if (!isStored(cluster)) {
            return file.toString();
        }
        boolean canChoose = !invocation.inner() && invocation.command().flags().contains(ClusterChoice.FILE);
        return shown(file) + (canChoose ? " (the stored copy; --file reads another)" : " (the stored copy)");
    }

    private static boolean isStored(KnownCluster cluster) {
        return absolute(cluster.document().file())
                .equals(absolute(cluster.clusterDirectory().file()));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Shortens only what is in the cluster's directory: any other path may be on a host. */
    String shown(Path path) {
        Path home = UserHome.ofThisProcess();
        boolean local = known.map(cluster -> cluster.clusterDirectory().file().getParent())
                .filter(path::startsWith)
                .isPresent();
        return local && path.startsWith(home) ? "~/" + home.relativize(path) : path.toString();
    }

    /** The operator's edits of the file that the plan applies, as removed and added lines. */
    public List<String> edits() {
        return known.map(cluster -> cluster.draft().takenLines()).orElse(List.of());
    }
}
