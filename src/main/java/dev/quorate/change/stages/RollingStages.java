package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.TrialSettings;
import dev.quorate.change.step.member.TrialStart;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.node.JoiningMember;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Postponed;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stages that give the members of an existing cluster new files: a trial start, and then one member at a time. */
final class RollingStages {

    private final OperationContext cluster;
    private final EtcdSource source;
    private final List<MemberSteps> members;
    private final Map<String, PostponedFiles> postponed = new LinkedHashMap<>();

    /** @param members those that are already in the cluster or that start a new one */
    RollingStages(OperationContext cluster, EtcdSource source, List<MemberSteps> members) {
        this.cluster = cluster;
        this.source = source;
        this.members = List.copyOf(members);
    }

    private PostponedFiles filesOf(MemberSteps member) {
        return postponed.computeIfAbsent(
                member.layout().name(),
                _ -> new PostponedFiles(
                        member.layout().node(),
                        cluster.etcd(),
                        OperationContext.nodes(cluster.current()),
                        member.changes()));
    }

    Stage trialStart() {
        return Stage.of(new TrialStart(cluster.name(), this::candidate))
                .onlyIf(!cluster.cluster().isNew());
    }

    /** Hosts are asked only if the cluster file has changed, or if it names binaries that can change without it. */
    private Optional<TrialStart.Candidate> candidate() throws InterruptedException {
        for (MemberSteps member : members) {
            NodeLayout layout = member.layout();
            boolean tried = layout.former()
                    .filter(former -> TrialSettings.areAlike(former, layout.node()))
                    .isPresent();
            boolean due = tried
                    ? member.equals(members.getFirst()) && source.isFile() && replacesProgram(member)
                    : member.changesProgram() || member.changesSettings();
            if (layout.joined() && due) {
                TrialProgram program = layout.runtime().settings().trialProgram(program(member));
                return Optional.of(new TrialStart.Candidate(layout, program, certificates(member)));
            }
        }
        return Optional.empty();
    }

    private static boolean replacesProgram(MemberSteps member) throws InterruptedException {
        return member.changesProgram() && member.layout().node().status().alive();
    }

    private TrialProgram program(MemberSteps member) {
        NodeLayout layout = member.layout();
        Path installed = layout.node().program().etcd();
        if (member.program().last() instanceof StepState.Done) {
            return new TrialProgram.OnHost(installed);
        }
        return source.areOurs()
                ? new TrialProgram.Copied(EtcdSource.uploaded(layout), source.upload(layout))
                : new TrialProgram.Unavailable("etcd is not installed on %s yet".formatted(layout.name()));
    }

    private List<NodeFile> certificates(MemberSteps member) throws InterruptedException {
        if (cluster.keepsCertificates() || member.certificates().inspect() instanceof StepState.Done) {
            return List.of();
        }
        return member.layout()
                .certificates(cluster.pki().directory(), ClientSettings.authority(cluster.spec(), cluster.pki()));
    }

    /** Copies postponed binaries to all hosts at the same time, so that each restart only has to rename one. */
    Stage uploadPrograms() {
        List<MemberSteps> joined =
                members.stream().filter(member -> member.layout().joined()).toList();
        return Stage.parallel(
                source.areOurs() ? joined : List.of(),
                member -> new UploadProgram(member, source.upload(member.layout())));
    }

    /** Leaves the member as it is. */
    private record UploadProgram(MemberSteps member, Step wrapped) implements ForwardingStep {

        @Override
        public StepLabel label() {
            return new StepLabel("upload binaries", wrapped.target());
        }

        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return member.program().last() instanceof StepState.Needed ? wrapped.inspect() : StepState.done();
        }
    }

    /** {@code stage}, whose steps wait for the restart of their member if it needs one. */
    Stage postponing(Stage stage) {
        return cluster.cluster().isNew() ? stage : stage.map(this::postponing);
    }

    private Step postponing(Step step) {
        for (MemberSteps member : members) {
            if (member.layout().host().name().equals(step.target())) {
                return member.layout().move().isEmpty() ? filesOf(member).add(step) : untilMove(member, step);
            }
        }
        return step;
    }

    /** A member that moves needs certificates for its new address beforehand. Its binary can wait. */
    private static Step untilMove(MemberSteps member, Step step) {
        return new Postponed(step, () -> step.equals(member.program()));
    }

    /** Restarts {@code staying} if they are outdated, each with its postponed files. */
    Stage restart(List<MemberSteps> staying, RestartRules rules) {
        List<JoiningMember> joining = OperationContext.nodes(cluster.joining()).stream()
                .map(JoiningMember::new)
                .toList();
        ExpectedVotes expected = new ExpectedVotes(OperationContext.nodes(cluster.current()), joining);
        return Stage.oneByOne(staying, member -> {
            List<RestartCause> causes = new ArrayList<>(member.restartCauses());
            causes.add(filesOf(member).asFound());
            var restart = new RestartMember(member.layout().node(), causes, cluster.etcd(), expected, rules);
            return cluster.cluster().isNew() ? restart : filesOf(member).restart(restart, member::changedFiles);
        });
    }

    /** Whether the directories of a member are given to another user, with which only its new unit can start. */
    boolean changesUser() {
        return members.stream()
                .map(MemberSteps::layout)
                .anyMatch(layout -> layout.former()
                        .filter(former -> !former.owner().equals(layout.owner()))
                        .isPresent());
    }
}
