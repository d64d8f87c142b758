package dev.quorate.feature.rescue.recover;

import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.HostInventory;
import dev.quorate.adoption.RepairAdoption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.diagnosis.collect.Assessments;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Follows one cluster through a repair: from its endpoints to its hosts, and from there to its cluster file. */
final class DiagnosedTarget implements RepairTarget {

    private final SharedServices shared;
    private final Function<Values, Assessments> assessments;
    private final Invocation outer;
    private final InnerCommands commands;

    /** Empty while the operator's own command finds the cluster. */
    private Optional<String> diagnosis = Optional.empty();

    private boolean mayChoose;
    private HostInventory inventory = HostInventory.NONE;
    private final Map<String, DiagnosedTarget> others = new HashMap<>();
    private Optional<Adoption> found = Optional.empty();
    private Optional<String> newName = Optional.empty();

    /** The login and the timeouts for later diagnoses, which name their own context. */
    private List<String> options = List.of();

    DiagnosedTarget(
            SharedServices shared,
            Function<Values, Assessments> assessments,
            Invocation outer,
            InnerCommands commands) {
        this.shared = shared;
        this.assessments = assessments;
        this.outer = outer;
        this.commands = commands;
        this.mayChoose = !outer.given(UnknownCluster.UNIT);
    }

    @Override
    public Assessment diagnose() throws Exception {
        if (!mayChoose) {
            return ofChosen();
        }
        mayChoose = false;
        Assessment first;
        try {
            first = ofChosen();
        } catch (OperatorException e) {
            return follow(choice().after(e));
        }
        Optional<EtcdChoice.Chosen> other = choice().insteadOf(first);
        return other.isPresent() ? follow(other.get()) : first;
    }

    private EtcdChoice choice() {
        return new EtcdChoice(outer, inventory, command -> {
            var other = new DiagnosedTarget(shared, assessments, outer, commands);
            other.diagnoseWith(command);
            others.put(command, other);
            return other.ofChosen();
        });
    }

    private Assessment follow(EtcdChoice.Chosen chosen) {
        DiagnosedTarget other = Objects.requireNonNull(others.get(chosen.command()));
        diagnosis = other.diagnosis;
        found = other.found;
        newName = other.newName;
        options = other.options;
        return chosen.assessment();
    }

    private Assessment ofChosen() throws Exception {
        found = Optional.empty();
        Optional<Assessment> result =
                diagnosis.isPresent() ? commands.as(diagnosis.get(), this::assess) : commands.asOuter(this::assess);
        return result.isPresent() ? result.get() : ofChosen();
    }

    /** Empty if the cluster on the hosts turns out to have a cluster file, which the next diagnosis uses. */
    private Optional<Assessment> assess(Invocation invocation) throws Exception {
        return new AssessedClusters(shared, adoption -> found = Optional.of(adoption), all -> inventory = all)
                .with(invocation, cluster -> {
                    options = Stream.concat(
                                    ConnectionFlags.ofLine(shared.sessions()).stream(),
                                    SudoFlags.given(invocation).stream())
                            .filter(option -> !option.startsWith(" --context "))
                            .toList();
                    newName = cluster.unknown().map(UnknownCluster::name);

                    Optional<KnownCluster> same = found.map(Adoption::spec)
                            .filter(_ -> outer.get(RecoverCommands.REPAIR))
                            .flatMap(shared.clusterChoice()::describing);
                    if (same.isEmpty()) {
                        return Optional.of(
                                assessments.apply(invocation).of(cluster, invocation.get(RecoverCommands.SNAPSHOT)));
                    }
                    outer.note("this machine already knows the cluster as %s, so its cluster file is used"
                            .formatted(same.get().name()));
                    use(same.get().name());
                    return Optional.empty();
                });
    }

    @Override
    public void diagnoseWith(String command) {
        diagnosis = Optional.of(command);
    }

    @Override
    public Optional<Advice> adopt(Advice step) {
        RepairAdoption.during(found, () -> commands.run(step.command()));
        if (outer.dryRun()) {
            return Optional.empty();
        }
        String name = newName.orElseThrow();
        use(name);
        boolean unfinished = !UnfinishedOperations.of(
                        new ClusterDirectory(shared.stateDirectory().cluster(name)))
                .isEmpty();
        // The step does not name its cluster.
        boolean inUse = shared.sessions().standing().cluster().equals(newName);
        return found.isPresent()
                        && inUse
                        && !unfinished
                        && options.equals(step.target().options())
                ? step.afterAdoption()
                : Optional.empty();
    }

    private void use(String name) {
        String context = shared.contexts().find(name).isPresent() ? " --context " + Quoting.of(name) : "";
        // A cluster may have a name such as "restore".
        diagnoseWith("recover" + context + String.join("", options) + " -- " + Quoting.of(name));
    }
}
