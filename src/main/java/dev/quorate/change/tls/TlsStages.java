package dev.quorate.change.tls;

import dev.quorate.change.clients.ClientStages;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.schedule.ReconnectBackups;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.HostPreparation;
import dev.quorate.change.stages.ObsoleteRules;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.SchemeChange;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The stages that turn TLS on: one rolling restart for each {@link Phase}, and a last one with the settings of the cluster file.
 * A phase is recorded before its first restart. A run that continues begins with the recorded phase, because an earlier one would
 * take TLS away from members that already have it.
 *
 * @param change in the phase that the hosts show
 * @param recorded the record when the plan was made, which a preview has not corrected
 */
record TlsStages(
        OperationContext cluster,
        TlsSwitch change,
        PlanOptions options,
        TurnOnTls.Reconnection reconnection,
        Optional<TlsSwitch> recorded) {

    TlsStages(OperationContext cluster, TlsSwitch change, PlanOptions options, TurnOnTls.Reconnection reconnection) {
        this(
                cluster,
                change,
                options,
                reconnection,
                TlsSwitchRecord.read(cluster.clusterDirectory()).value());
    }

    List<Stage> forward() {
        OperationContext present = in(change.phase());
        OperationContext wanted = switched();
        new TlsRequirements(cluster.cluster(), change).require(present, wanted);
        List<Stage> stages = Stage.sequence(checks(present, wanted), prepare(afterPlain(wanted)));
        for (Phase phase : phases()) {
            stages.addAll(phase == Phase.CLIENTS_MOVE ? moveClients(wanted) : restartInto(phase));
        }
        stages.addAll(finish(wanted));
        return stages;
    }

    /** Cancels an unfinished switch. Members that have dropped their plain listener get it back before any loses TLS. */
    List<Stage> back() {
        OperationContext wanted = switched();
        new TlsRequirements(cluster.cluster(), change).requireSamePlaces(in(change.phase()));
        boolean moving = change.phase() == Phase.CLIENTS_MOVE;
        Stage restart = TlsRestart.BACK
                .of(wanted, options)
                .map(step -> Deferred.until(step, otherPhase(List.of()), () -> !hasReached(Phase.CLIENTS_MOVE)));
        return List.of(
                new ClusterStages(afterPlain(in(change.phase())), options).checkHosts(),
                TlsRestart.into(Phase.BOTH_SCHEMES)
                        .of(in(Phase.CLIENTS_MOVE), options)
                        .onlyIf(moving),
                record(Phase.BOTH_SCHEMES, reconnection).onlyIf(moving),
                ReconnectBackups.timers(wanted.reached()).onlyIf(change.ofClients()),
                ReconnectBackups.agents(wanted.reached()).onlyIf(change.ofClients()),
                change.phase().isBefore(Phase.BOTH_SCHEMES)
                        ? restart
                        : restart.asking("clients that have already changed to TLS will be refused"),
                recordFile(),
                recordEnd());
    }

    /** The phases that are not complete. */
    private List<Phase> phases() {
        return change.phases().stream()
                .filter(phase -> !phase.isBefore(change.phase()))
                .toList();
    }

    private List<Stage> checks(OperationContext present, OperationContext wanted) {
        List<String> names =
                cluster.spec().members().stream().map(NodeSpec::name).toList();
        ClusterStages stages = new ClusterStages(wanted, options);
        Phase first = phases().getFirst();
        Stage restarts = TlsRestart.into(first).of(first == Phase.CLIENTS_MOVE ? wanted : in(first), options);
        return List.of(
                new ClusterStages(afterPlain(present), options).checkHosts(),
                Stage.of(new CheckAllServe(names, present.etcd())).onlyIf(change.phase() == Phase.PLAIN),
                CheckPreconditions.of(cluster.name(), List.of(restarts, TlsRestart.edits(wanted))),
                stages.importAuthority(),
                new HostPreparation(wanted, stages).checkAuthority());
    }

    /** Every member gets all its certificates before the first restart. */
    private List<Stage> prepare(OperationContext moving) {
        ClusterStages stages = new ClusterStages(moving, options);
        HostPreparation preparation = new HostPreparation(moving, stages);
        return Stage.sequence(
                preparation.here(),
                List.of(preparation.trialStart().onlyIf(change.phase() == Phase.PLAIN)),
                preparation.onHosts(),
                List.of(
                        stages.provideCertificates().onlyIf(moving.keepsCertificates()),
                        ObsoleteRules.afterEdit(moving)));
    }

    private List<Stage> restartInto(Phase phase) {
        OperationContext context = in(phase);
        TlsRestart restart = TlsRestart.into(phase);
        return List.of(
                record(phase, TurnOnTls.Reconnection.NONE),
                during(phase, recordFile().onlyIf(phase == phases().getFirst())),
                during(phase, restart.of(context, options), restart.foreseen(context)),
                during(phase, Stage.of(context.awaitHealthy())));
    }

    /** Quorate's own clients change to TLS first: the session, the snapshot timers and the backup agent. */
    private List<Stage> moveClients(OperationContext wanted) {
        Phase phase = Phase.CLIENTS_MOVE;
        TlsRestart restart = TlsRestart.into(phase);
        Stage verify = Stage.of(in(phase).awaitHealthy()).onlyIf(change.phase().isBefore(phase));
        return List.of(
                verify.map(step -> deferred(step, Phase.BOTH_SCHEMES, List.of())),
                record(phase, reconnection),
                ReconnectBackups.timers(wanted.reached()),
                ReconnectBackups.agents(wanted.reached()),
                ClientStages.beforeRemoval(
                        in(phase),
                        forClients(cluster),
                        during(phase, restart.of(wanted, options), restart.foreseen(wanted))));
    }

    /** What the clients of {@code cluster} need once it serves them only with TLS. */
    static ClientChange forClients(OperationContext cluster) {
        ClusterSpec wanted = cluster.cluster().switched().spec();
        TlsMode mode = wanted.tls().clients();
        return new SchemeChange(
                AddressChange.urls(wanted, wanted.members()),
                mode.needsCertificate()
                        ? Optional.of(ClientSettings.authority(wanted, cluster.pki()))
                        : Optional.empty(),
                mode == TlsMode.MUTUAL);
    }

    private List<Stage> finish(OperationContext wanted) {
        ClusterStages stages = new ClusterStages(wanted, options);
        Phase last = change.lastPhase();
        return List.of(
                during(last, Stage.of(wanted.awaitHealthy())),
                during(
                        last,
                        stages.recordCluster()
                                .onlyIf(!cluster.clusterDirectory().isAdopted())),
                during(last, stages.writeAndRead()),
                during(last, recordFile()),
                recordEnd());
    }

    private Stage recordEnd() {
        return Stage.of(new RecordTlsPhase(cluster, Optional.empty(), TurnOnTls.Reconnection.NONE));
    }

    private Stage record(Phase phase, TurnOnTls.Reconnection session) {
        return Stage.of(new RecordTlsPhase(cluster, Optional.of(change.in(phase)), session));
    }

    /** From the first phase on, the record of the phase says where the hosts differ from this file. */
    private Stage recordFile() {
        return Stage.of(new KeepRecord(
                cluster.tools().here(),
                RecordTlsPhase.TITLE,
                cluster.clusterDirectory().state(StateFile.APPLIED),
                Optional.of(cluster.cluster().document().text())));
    }

    private Stage during(Phase phase, Stage stage) {
        return during(phase, stage, _ -> List.of());
    }

    /** A dry run can inspect only the steps of the first phase. For the others, it shows what is {@code foreseen} for their target. */
    private Stage during(Phase phase, Stage stage, Function<String, List<String>> foreseen) {
        return phase == phases().getFirst() && isInspectable(stage)
                ? stage
                : stage.map(step -> deferred(step, phase, foreseen.apply(step.target())));
    }

    /** The first restarts can be inspected before their phase is on record, but not what follows them. */
    private static boolean isInspectable(Stage stage) {
        return stage.steps().stream().allMatch(Step::isPausePoint);
    }

    private Step deferred(Step step, Phase phase, List<String> foreseen) {
        return new Deferred(
                step.title(),
                step.target(),
                otherPhase(foreseen),
                () -> hasReached(phase) ? Optional.of(step) : Optional.empty());
    }

    private boolean hasReached(Phase phase) {
        return TlsSwitchRecord.read(cluster.clusterDirectory())
                .value()
                .map(now -> recorded.equals(Optional.of(now)) ? change : now)
                .filter(now -> !now.phase().isBefore(phase))
                .isPresent();
    }

    private OperationContext in(Phase phase) {
        return as(cluster.cluster().during(change.in(phase)), _ -> Optional.empty());
    }

    private OperationContext switched() {
        return as(cluster.cluster().switched(), _ -> Optional.empty());
    }

    /** {@code context} with members that move there from their plain URLs, so that the usual stages leave their settings alone. */
    private OperationContext afterPlain(OperationContext context) {
        List<Node> plain = OperationContext.nodes(in(Phase.PLAIN).all());
        return as(
                context.cluster(),
                name -> plain.stream().filter(node -> node.name().equals(name)).findFirst());
    }

    private OperationContext as(KnownCluster described, Function<String, Optional<Node>> former) {
        List<NodeLayout> all = described.layouts(cluster.hosts()).stream()
                .map(layout -> layout.after(former.apply(layout.name())))
                .toList();
        List<NodeSpec> fit = cluster.reached().stream().map(NodeLayout::member).toList();
        return new OperationContext(
                described,
                all,
                all.stream().filter(layout -> fit.contains(layout.member())).toList(),
                cluster.hosts(),
                cluster.tools(),
                cluster.saved(),
                cluster.timestamp());
    }

    private static StepState otherPhase(List<String> foreseen) {
        return StepState.unknownUntil(
                RecordTlsPhase.TITLE, "another phase of the switch to TLS is on record", foreseen);
    }
}
