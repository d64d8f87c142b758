package dev.quorate.change.rolling;

import dev.quorate.base.concurrent.Lazy;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.change.step.host.UnlessAllocated;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.LoginCheck;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.TrialSettings;
import dev.quorate.change.step.member.TrialStart;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The stages that give the members of an existing cluster new files: a trial start, and then one member at a time. */
public final class RollingStages {

    private final OperationContext cluster;
    private final EtcdSource source;
    private final List<MemberSteps> members;
    private final boolean atOnce;
    private final LoginCheck login;
    private final Lazy<List<RollingMember>> inspected;

    /** @param members those that are already in the cluster or that start a new one */
    public RollingStages(OperationContext cluster, EtcdSource source, List<MemberSteps> members, PlanOptions options) {
        this.cluster = cluster;
        this.source = source;
        this.members = List.copyOf(members);
        this.atOnce = cluster.cluster().isNew() || options.comparing();
        this.login = atOnce ? LoginCheck.NONE : new LoginCheck(_ -> true, !options.recovering());
        this.inspected = new Lazy<>(() -> RollingMember.all(this.members, this::inspect));
    }

    /** A member that moves has a step of its own, and needs certificates for its new address beforehand. */
    private RollingMember inspect(MemberSteps member) throws InterruptedException {
        if (atOnce) {
            return RollingMember.atOnce(member.layout());
        }
        return RollingMember.inspect(cluster, member.layout(), member.moves() ? List.of() : member.changes());
    }

    private RollingMember of(MemberSteps member) {
        return inspected.get().get(members.indexOf(member));
    }

    /** Whether {@code member} gets its files in its restart. */
    public boolean waits(MemberSteps member) {
        return of(member).waits();
    }

    public Stage trialStart() {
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

    /** Copies new binaries to all hosts at the same time, so that each restart only has to rename one. */
    public Stage uploadPrograms() {
        List<MemberSteps> joined = members.stream()
                .filter(member -> member.layout().joined() && !atOnce && (member.moves() || waits(member)))
                .toList();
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
            return member.program().inspect() instanceof StepState.Needed ? wrapped.inspect() : StepState.done();
        }
    }

    /** {@code stage} without the steps of the members that get their files in {@link #restart}. */
    public Stage withoutWaiting(Stage stage) {
        return without(stage, this::waits);
    }

    /** Like {@link #withoutWaiting}, for the stage that installs etcd. The binary of a member that moves waits too. */
    public Stage programs(Stage stage) {
        return without(stage, member -> waits(member) || (member.moves() && !atOnce));
    }

    private Stage without(Stage stage, Predicate<MemberSteps> omitted) {
        List<String> hosts = members.stream()
                .filter(omitted)
                .map(member -> member.layout().host().name())
                .toList();
        return Stage.whereAny(
                stage.steps(), step -> hosts.contains(step.target()) ? Optional.empty() : Optional.of(step));
    }

    public List<Stage> certificates(Stage distribution) {
        return ReplaceCertificates.inTurn(cluster, distribution, inspected.get());
    }

    /** Inspects the files that wait, before any member is changed. */
    public Stage checkWaiting() {
        return Stage.parallel(
                members.stream().filter(this::waits).toList(),
                member -> of(member).check(files(member)));
    }

    /** What {@code member} is started with, in the order in which it is written. */
    private List<Step> files(MemberSteps member) {
        NodeLayout layout = member.layout();
        List<Step> files = new ArrayList<>(List.of(member.program()));
        if (changesUser()) {
            files.add(UnlessAllocated.directories(
                    layout, layout.runtime().isolation().directories(layout)));
            files.addAll(PrepareLogDirectory.of(List.of(layout.node())).steps());
        }
        if (layout.spec().tls().needsCertificates()) {
            files.add(member.certificates());
        }
        files.addAll(member.settings());
        return files;
    }

    /** Restarts {@code staying} if they are outdated, each with the files that have waited for that. */
    public Stage restart(List<MemberSteps> staying, RestartRules rules) {
        List<JoiningMember> joining = OperationContext.nodes(cluster.joining()).stream()
                .map(JoiningMember::new)
                .toList();
        ExpectedVotes expected = new ExpectedVotes(OperationContext.nodes(cluster.current()), joining);
        return Stage.oneByOne(staying, member -> {
            List<RestartCause> causes = new ArrayList<>(member.restartCauses());
            causes.add(of(member).asFound());
            var restart =
                    new RestartMember(member.layout().node(), causes, cluster.etcd(), expected, rules.with(login));
            return atOnce ? restart : of(member).restart(files(member), restart, member::changedFiles);
        });
    }

    /** Whether the directories of a member are given to another user, with which only its new unit can start. */
    public boolean changesUser() {
        return members.stream()
                .map(MemberSteps::layout)
                .anyMatch(layout -> layout.former()
                        .filter(former -> !former.owner().equals(layout.owner()))
                        .isPresent());
    }
}
