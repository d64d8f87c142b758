package dev.quorate.feature.rescue.recover;

import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.RepairAdoption;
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
import java.util.List;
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
    }

    @Override
    public Assessment diagnose() throws Exception {
        found = Optional.empty();

        Optional<Assessment> result =
                diagnosis.isPresent() ? commands.as(diagnosis.get(), this::assess) : commands.asOuter(this::assess);
        return result.isPresent() ? result.get() : diagnose();
    }

    /** Empty if the cluster on the hosts turns out to have a cluster file, which the next diagnosis uses. */
    private Optional<Assessment> assess(Invocation invocation) throws Exception {
        return new AssessedClusters(shared, adoption -> found = Optional.of(adoption)).with(invocation, cluster -> {
            options = Stream.concat(
                            ConnectionFlags.ofLine(shared.sessions()).stream(), SudoFlags.given(invocation).stream())
                    .filter(option -> !option.startsWith(" --context "))
                    .toList();
            newName = cluster.unknown().map(UnknownCluster::name);

            Optional<KnownCluster> same = found.map(Adoption::spec).flatMap(shared.clusterChoice()::describing);
            if (same.isEmpty()) {
                return Optional.of(assessments.apply(invocation).of(cluster));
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
