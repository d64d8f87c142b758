package dev.quorate.change.step.host;

import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.ConfiguredMember;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.cluster.start.Listeners.Holder;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether a host can run its member, and reports all problems at once. It changes nothing: the operator has to fix
 * them.
 *
 * @param move how a known member changes its place; empty if it stays where it is
 */
public record CheckHost(Node node, HostNeeds needs, Optional<MemberMove> move) implements CheckStep {

    /** Expects a known member where the cluster file has it. */
    public CheckHost(Node node, HostNeeds needs) {
        this(node, needs, Optional.empty());
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check host", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState> system = refusalOfSystem();
        if (system.isPresent()) {
            return system.get();
        }
        HostFindings verdict = new HostFindings();
        try (var status = node.host().ask(node::status);
                var storage = node.host().ask(this::storageProblems);
                var owner = node.host().ask(() -> owner(status.get().alive()))) {
            if (!needs.equals(HostNeeds.NONE)) {
                HostInspection inspection = HostInspection.at(node.host(), needs);
                verdict.judge(inspection, remainingNeeds(inspection), node.name());
            }
            if (!verdict.clean() || (!needs.equals(HostNeeds.NONE) && !judgeStorage(verdict, storage.get()))) {
                return verdict.state("");
            }
            return judgeMember(verdict, status.get().alive(), owner.get());
        }
    }

    /** A read-only directory that already has its files is no obstacle, and needs no free space. */
    private HostNeeds remainingNeeds(HostInspection inspection) throws InterruptedException {
        HostNeeds remaining = needs;
        for (HostNeeds.Room room : needs.room()) {
            if (inspection.isMounted(room, "ro") && isComplete(room)) {
                remaining = remaining.withoutSpace(room);
            }
        }
        return remaining;
    }

    private boolean isComplete(HostNeeds.Room room) throws InterruptedException {
        return !room.files().isEmpty()
                && node.files().stats(room.files()).keySet().containsAll(room.files())
                && (!room.programs() || node.programs().version().equals(Optional.of(node.version())));
    }

    /** For a member whose user, ports and names are not those of its host. */
    public record OfVolumes(CheckHost host) implements CheckStep {

        @Override
        public StepLabel label() {
            return host.label();
        }

        @Override
        public StepState inspect() throws InterruptedException {
            Optional<StepState> system = host.refusalOfSystem();
            HostFindings verdict = new HostFindings();
            if (system.isEmpty() && judgeStorage(verdict, host.storageProblems())) {
                host.judgeData(verdict);
            }
            return system.orElseGet(() -> verdict.state(""));
        }
    }

    private Optional<StepState> refusalOfSystem() throws InterruptedException {
        return Optional.of(node.host().facts().kernel())
                .filter(kernel -> !kernel.equals("Linux"))
                .map(kernel -> StepState.blocked(
                        "this host runs " + kernel + ", but only Linux hosts are supported", "use a Linux host"));
    }

    private StepState judgeMember(HostFindings verdict, boolean running, Optional<ConfiguredMember> owner)
            throws InterruptedException {
        owner.ifPresent(found -> judgeOwner(verdict, found));
        judgeLeftovers(verdict);
        judgeData(verdict);
        if (!running) {
            judgePorts(verdict);
        }
        return verdict.state(
                running ? node.service() + " is running" : node.host().facts().system());
    }

    /** A known member keeps its data where it is, so only a missing disk concerns it. */
    private List<StorageProblem> storageProblems() throws InterruptedException {
        boolean hasData = node.joined() && node.files().exists(node.data());
        return StorageProblem.of(node).stream()
                .filter(problem -> !node.joined() || (problem.hidesData() && !hasData))
                .toList();
    }

    /** Returns whether the member's directories can be inspected further. */
    private static boolean judgeStorage(HostFindings verdict, List<StorageProblem> problems) {
        problems.stream().map(StorageProblem::fact).forEach(fact -> verdict.fault(fact.what(), fact.remedy()));
        return problems.stream().noneMatch(StorageProblem::hidesData);
    }

    /** Empty for a member that stays where it is, and for a new one on a host that runs no etcd. */
    private Optional<ConfiguredMember> owner(boolean running) throws InterruptedException {
        return (node.joined() ? move.isEmpty() : !running)
                ? Optional.empty()
                : Optional.of(ConfiguredMember.at(move.map(MemberMove::former).orElse(node)));
    }

    /**
     * Reports the host of another member, to which a wrong address leads, or a second one. Its configuration would be
     * overwritten, and the quorum may be lost.
     */
    private void judgeOwner(HostFindings verdict, ConfiguredMember owner) {
        Optional<String> other = owner.name().filter(this::isOther);
        if (other.isPresent()) {
            verdict.fault(
                    "the host already belongs to " + other.get(),
                    "correct the address of %s in the cluster file; if %s has left that host, stop its service there; if only the name in its settings is wrong, change that to %1$s"
                            .formatted(node.name(), other.get()));
        } else if (owner.token().filter(this::isForeign).isPresent()) {
            verdict.fault(
                    "the host belongs to a member of another cluster",
                    "correct the address of %s in the cluster file".formatted(node.name()));
        }
    }

    /** Whether {@code name} is that of another member of the same cluster. */
    private boolean isOther(String name) {
        return !name.equals(node.name())
                && node.settings().list(Setting.INITIAL_CLUSTER).stream()
                        .anyMatch(entry -> entry.startsWith(name + "="));
    }

    /** Whether a member that is moved was configured with another token. Data under another token is reported for new ones. */
    private boolean isForeign(String token) {
        return move.flatMap(known -> known.former().settings().get(Setting.INITIAL_CLUSTER_TOKEN))
                .filter(own -> !own.startsWith(token))
                .isPresent();
    }

    private void judgePorts(HostFindings verdict) throws InterruptedException {
        Listeners listeners = Listeners.of(node.host());
        List<URI> taken =
                node.listenAddresses().stream().filter(listeners::taken).toList();
        if (taken.isEmpty()) {
            return;
        }
        // Before a member has joined, a unit with its name runs another etcd.
        Optional<Set<Holder>> holders =
                listeners.holdersBesides(node.joined() ? Optional.of(node.service()) : Optional.empty(), taken);
        if (holders.isPresent() && !node.joined() && hasStartedMeanwhile()) {
            judgeOwner(verdict, ConfiguredMember.at(node));
        } else {
            holders.ifPresent(found -> judgePorts(verdict, taken, found));
        }
    }

    /** A service that keeps failing is restarted at any moment, and is then judged like one that was found running. */
    private boolean hasStartedMeanwhile() throws InterruptedException {
        try (var _ = ReadScope.unremembered()) {
            return node.status().alive();
        }
    }

    private static void judgePorts(HostFindings verdict, List<URI> taken, Set<Holder> holders) {
        String where = taken.stream().map(URI::getAuthority).distinct().collect(Collectors.joining(" and "));
        String who = holders.stream().map(Holder::toString).collect(Collectors.joining(" and "));
        List<String> units =
                holders.stream().flatMap(holder -> holder.unit().stream()).toList();
        String stop = units.isEmpty()
                ? "stop that process"
                : "stop it with 'systemctl disable --now " + String.join(" ", units) + "'";
        verdict.fault(
                "another process is listening on " + where + (who.isEmpty() ? "" : ": " + who),
                (who.isEmpty() ? "find the process with 'ss -ltnp' and stop it" : stop)
                        + ", or choose a different port");
    }

    /** Reports data created under another token, or none: etcd would ignore its new cluster settings (etcd issue 11442). */
    private void judgeLeftovers(HostFindings verdict) throws InterruptedException {
        if (needs.token().isEmpty()
                || node.joined()
                || Leftovers.of(node, needs.token()).isEmpty()) {
            return;
        }
        verdict.fault(
                "%s contains the data of another etcd".formatted(Leftovers.place(node)),
                "move the data away manually, or add --park so that cluster up or member replace moves it aside");
    }

    /**
     * Reports a known member without data: started empty, it would have lost what it acknowledged (etcd issues 13509, 10254).
     */
    private void judgeData(HostFindings verdict) throws InterruptedException {
        List<Path> data = move.map(MemberMove::data).orElse(List.of(node.data()));
        if (!node.joined() || !node.files().stats(data).isEmpty()) {
            return;
        }
        verdict.fault(
                "%s is already a member, but has no data in %s".formatted(node.name(), node.dataDirectory()),
                "if data-directory was changed in the cluster file, change it back and run 'cluster up', then change it"
                        + " again; to use another host, change the address back and run 'cluster migrate NAME=ADDRESS';"
                        + " if the member's data is lost, run 'member replace NAME'; if the data of all members is lost,"
                        + " run 'cluster down'");
    }
}
