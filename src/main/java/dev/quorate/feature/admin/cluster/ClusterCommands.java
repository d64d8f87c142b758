package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.runner.RollingChange;
import dev.quorate.change.tls.TurnOnTls;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.change.up.RepairMembers;
import dev.quorate.change.up.StartStoppedMembers;
import dev.quorate.change.view.DriftView;
import dev.quorate.change.view.PlanHash;
import dev.quorate.change.view.PlanHeading;
import dev.quorate.change.view.PlanView;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code cluster plan}, {@code up}, {@code drift}, {@code restart}, {@code guard} and {@code down}. */
public record ClusterCommands(MemberChanges changes, CommandSpec.Handler status) implements CommandGroup {

    private static final Flag<Boolean> FULL = Flag.bool("full", "shows new files in full, and each host separately");
    private static final Flag<Boolean> OFFLINE =
            Flag.bool("offline", "shows everything that a new cluster would get, without contacting a host");
    private static final Flag<List<String>> MEMBERS = Flag.repeated(
            "member",
            ValueTypes.TEXT.named("name").completing(CompletionKind.HOST),
            "restarts only this member; can be repeated");
    private static final Flag<List<String>> ONLY = Flag.repeated(
            "member",
            ValueTypes.TEXT.named("name").completing(CompletionKind.HOST),
            "repairs only this member, and applies no edit of the cluster file; can be repeated");
    private static final Flag<Boolean> PURGE = Flag.bool("purge", "deletes the members' data permanently");
    private static final Flag<Optional<String>> MEMBER = Flag.optional(
            "member",
            ValueTypes.TEXT.named("name").completing(CompletionKind.HOST),
            "removes only this member; the other members keep running");
    private static final Flag<Boolean> UPDATE_FILE = Flag.bool(
            "update-file",
            "only updates the cluster file with the data directories, names and peer URLs that were changed on the hosts");
    private static final Flag<Boolean> START_ONLY =
            Flag.bool("start-only", "only starts the stopped members, with the files that they have");
    private static final Flag<Boolean> LAST = Flag.bool("last", "allows removing the last member");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command(changes.choice(), "plan", "Shows the changes that 'cluster up' would make", Effect.READS)
                        .example("cluster plan prod")
                        .flags(MemberChanges.PARK, RollingFlags.OUTAGE, FULL, OFFLINE)
                        .details(ClusterHelp.PLAN)
                        .explainable()
                        .runs(this::plan),
                command(
                                changes.choice(),
                                "up",
                                "Builds the cluster on its hosts, or repairs what is missing",
                                Effect.DISRUPTS)
                        .example("cluster up prod")
                        .flags(
                                MemberChanges.PARK,
                                RollingFlags.OUTAGE,
                                PassphraseFlags.FILE,
                                PassphraseFlags.ENVIRONMENT)
                        .flags(OptionChange.FLAG, START_ONLY, ONLY, UPDATE_FILE, PlanHash.APPROVE)
                        .details(ClusterHelp.UP)
                        .runs(this::up),
                command(changes.choice(), "drift", "Shows where the hosts differ from the cluster file", Effect.READS)
                        .example("cluster drift prod")
                        .flags(FULL)
                        .details(ClusterHelp.DRIFT)
                        .explainable()
                        .runs(this::drift),
                restartCommand(),
                guard(),
                command(changes.choice(), "down", "Removes a cluster, or one member, from its hosts", Effect.DESTROYS)
                        .example("cluster down prod")
                        .flags(MEMBER, PURGE, LAST)
                        .flags(PlanHash.APPROVE)
                        .details(ClusterHelp.DOWN)
                        .runs(this::down));
    }

    private CommandSpec restartCommand() {
        return command(
                        changes.choice(),
                        "restart",
                        "Restarts members one at a time while the cluster stays available",
                        Effect.DISRUPTS)
                .flags(MEMBERS, RollingFlags.OUTAGE, RollingFlags.SOAK)
                .flags(PlanHash.APPROVE)
                .details(ClusterHelp.RESTART)
                .runs(this::restart);
    }

    private CommandSpec guard() {
        return command(changes.choice(), "guard", "Prevents members from starting without their data", Effect.DISRUPTS)
                .example("cluster guard prod")
                .flags(RollingFlags.OUTAGE, RollingFlags.SOAK, PlanHash.APPROVE)
                .details(ClusterHelp.GUARD)
                .runs(invocation -> changes.operations()
                        .get()
                        .run(
                                invocation,
                                changes.choice().cluster(invocation),
                                new GuardCluster(RollingFlags.rules(invocation))));
    }

    /** A command {@code cluster WORD} that works on the hosts of a cluster. */
    static CommandSpec.Builder command(ClusterChoice choice, String word, String summary, Effect effect) {
        return CommandSpec.named("cluster " + word, summary)
                .group("Cluster")
                .longRunning()
                .effect(effect)
                .changes(choice::target)
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT);
    }

    private void plan(Invocation invocation) throws InterruptedException {
        KnownCluster cluster = TurnOnTls.start(changes.choice().draft(invocation));
        cluster.remarks().forEach(invocation::note);
        if (invocation.get(OFFLINE)) {
            planOffline(invocation, cluster);
            return;
        }
        changes.operations()
                .get()
                .preview()
                .show(invocation, cluster, preview(cluster, options(invocation)), invocation.get(FULL));
    }

    private void planOffline(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        PlanReport report = new OfflinePlan(changes.operations().get().access().offline(cluster)).report();
        if (invocation.brief()) {
            invocation.tell(PlanHeading.of("cluster up", cluster).report("", invocation));
        }
        invocation.print(
                PlanView.of(report, cluster.spec(), invocation.get(FULL) ? PlanDetail.FULL : PlanDetail.NORMAL));
        cluster.draft().noteOnSource().ifPresent(invocation::note);
        invocation.note("No host was contacted. This plan assumes empty hosts, and has no hash for --approve.");
    }

    private static ClusterOperation preview(KnownCluster cluster, PlanOptions options) {
        return TurnOnTls.orElse(new ClusterUp(options), cluster, TurnOnTls.Reconnection.NONE);
    }

    private PlanOptions options(Invocation invocation) {
        return changes.options(invocation).withOutage(invocation.get(RollingFlags.OUTAGE));
    }

    private void drift(Invocation invocation) throws InterruptedException {
        KnownCluster cluster = TurnOnTls.start(changes.choice().draft(invocation));
        PlanReport report =
                changes.operations().get().preview().of(invocation, cluster, preview(cluster, PlanOptions.COMPARISON));
        DriftView drift = DriftView.of(report, cluster.spec(), invocation.get(FULL));
        invocation.print(drift);
        drift.remark().ifPresent(invocation::note);
        requireAgreement(drift, report, cluster.document().file());
    }

    private static void requireAgreement(DriftView drift, PlanReport report, Path file) {
        report.requireClearAsShown();
        if (!drift.agrees()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the hosts differ from " + file,
                    "to apply the cluster file to the hosts, run 'cluster up'");
        }
        if (report.differs()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the hosts differ from " + file + " in ways that 'cluster up' does not change",
                    "follow the advice in the warnings above");
        }
    }

    private void up(Invocation invocation) throws Exception {
        KnownCluster cluster = clusterOfUp(invocation);
        requireOneMode(invocation);
        if (invocation.given(OptionChange.FLAG)) {
            setOptions(invocation, cluster);
        } else if (invocation.get(UPDATE_FILE)) {
            changes.operations().get().run(invocation, cluster, new UpdateFromHosts());
        } else if (invocation.get(START_ONLY) || invocation.given(ONLY)) {
            changes.operations().get().run(invocation, cluster, repair(invocation, cluster));
        } else {
            ContextGuard.of(changes.contexts().get()).beforeBuilding(invocation, cluster);
            apply(invocation, cluster, orderOf(cluster));
        }
    }

    private ClusterOperation repair(Invocation invocation, KnownCluster cluster) {
        Set<String> only = invocation.given(ONLY) ? cluster.members(invocation.get(ONLY)) : Set.of();
        return invocation.get(START_ONLY)
                ? new StartStoppedMembers(only, this::arrive)
                : new RepairMembers(new ClusterUp(options(invocation), this::arrive), only);
    }

    private KnownCluster clusterOfUp(Invocation invocation) {
        boolean applies = !invocation.get(START_ONLY) && !invocation.get(UPDATE_FILE) && !invocation.given(ONLY);
        return applies ? changes.choice().draft(invocation) : changes.choice().cluster(invocation);
    }

    private static void requireOneMode(Invocation invocation) {
        if (invocation.get(UPDATE_FILE) && invocation.get(START_ONLY)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--start-only and --update-file cannot be used together");
        }
        if (invocation.given(OptionChange.FLAG) && (invocation.get(UPDATE_FILE) || invocation.get(START_ONLY))) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--option cannot be used with --start-only or --update-file");
        }
        if (invocation.given(ONLY) && (invocation.get(UPDATE_FILE) || invocation.given(OptionChange.FLAG))) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--member cannot be used with --option or --update-file");
        }
    }

    private void setOptions(Invocation invocation, KnownCluster cluster) throws Exception {
        cluster.remarks().forEach(invocation::note);
        KnownCluster edited = OptionChange.applyAll(invocation.get(OptionChange.FLAG), cluster);
        ClusterUp up = new ClusterUp(options(invocation), this::arrive).editingFile();
        new RollingChange(changes.operations().get(), orderOf(edited)).run(invocation, edited, up, true);
    }

    /** It is the same for a colleague, whose file has other comments and SSH settings. */
    private static ChangeOrder orderOf(KnownCluster cluster) {
        return orderOf(new PortableFile(cluster.document().text()).shared().sortedText());
    }

    /** Earlier releases have identified the file by its whole text. */
    private static boolean isOrderOf(KnownCluster cluster, ChangeOrder order) {
        return order.isSameAs(orderOf(cluster))
                || order.isSameAs(orderOf(cluster.document().text()));
    }

    private static ChangeOrder orderOf(String file) {
        String sum = Sha256.of(file.getBytes(StandardCharsets.UTF_8));
        return new ChangeOrder(ChangeOrder.Kind.UP, List.of(sum), Duration.ZERO);
    }

    /** @throws OperatorException if {@code order} was given for another cluster file, whose changes this one would undo */
    void resume(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        KnownCluster begun = Stream.of(cluster, cluster.draft().takeAll())
                .filter(each -> isOrderOf(each, order))
                .findFirst()
                .orElseThrow(() -> otherFile(cluster));
        apply(invocation, begun, order);
    }

    private static OperatorException otherFile(KnownCluster cluster) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the unfinished 'cluster up' was started with a different cluster file, not with "
                        + cluster.document().file(),
                "specify the original file with --file; or, to apply this file instead, run 'cluster"
                        + " abort' and then 'cluster up'");
    }

    private void apply(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        cluster.remarks().forEach(invocation::note);
        ClusterOperation up =
                TurnOnTls.orElse(new ClusterUp(options(invocation), this::arrive), cluster, this::reconnect);
        new RollingChange(changes.operations().get(), order).run(invocation, TurnOnTls.start(cluster), up, true);
    }

    private List<String> reconnect(KnownCluster cluster) {
        List<String> notes = new ArrayList<>();
        changes.contexts()
                .get()
                .update(cluster.name(), changes.operations().get().access().connection(cluster), notes::add);
        return notes;
    }

    private void arrive(Invocation invocation, KnownCluster cluster) throws Exception {
        String name = cluster.spec().name();
        changes.contexts().get().use(name, changes.operations().get().access().connection(cluster), invocation::note);
        status.run(invocation);
    }

    private void restart(Invocation invocation) throws Exception {
        KnownCluster cluster = changes.choice().cluster(invocation);
        RestartMembers restart =
                new RestartMembers(cluster.members(invocation.get(MEMBERS)), RollingFlags.rules(invocation));
        ChangeOrder order = new ChangeOrder(
                ChangeOrder.Kind.RESTART,
                List.copyOf(restart.members()),
                restart.rules().soak());
        new RollingChange(changes.operations().get(), order).run(invocation, cluster, restart, true);
    }

    void resumeRestart(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        RestartMembers restart = new RestartMembers(cluster.members(order.arguments()), order.rules(invocation), true);
        new RollingChange(changes.operations().get(), order).run(invocation, cluster, restart, true);
    }

    private void down(Invocation invocation) throws Exception {
        KnownCluster cluster = changes.choice().cluster(invocation);
        ClusterDown down = new ClusterDown(
                cluster.spec(),
                invocation.get(MEMBER).map(cluster::member),
                invocation.get(PURGE),
                changes.snapshots(),
                name -> changes.contexts().get().forget(name, invocation::note));
        down.requireOthers(invocation.get(LAST));
        changes.operations().get().run(invocation, cluster, down);
    }
}
