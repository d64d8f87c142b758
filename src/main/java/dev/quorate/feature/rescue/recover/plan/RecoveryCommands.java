package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.salvage.OmittedKeys;
import dev.quorate.backup.schedule.BackupLogins;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.RandomToken;
import dev.quorate.change.operation.RootCertificate;
import dev.quorate.change.recovery.ForceInPlace;
import dev.quorate.change.recovery.ForceNewCluster;
import dev.quorate.change.recovery.PageSalvage;
import dev.quorate.change.recovery.RecoverAuthentication;
import dev.quorate.change.recovery.Recovery;
import dev.quorate.change.recovery.RecoveryRequest;
import dev.quorate.change.recovery.RejoinMembers;
import dev.quorate.change.recovery.RestoreCluster;
import dev.quorate.change.recovery.RestoreSource;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDraft;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.KeptLogin;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.passphrase.NewPasswordFlags;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code recover restore}, {@code recover force-new-cluster} and {@code recover auth}. */
record RecoveryCommands(SharedServices shared, ClusterChoice choice) implements CommandGroup {

    private static final Argument<String> SNAPSHOT = Argument.required(
            "snapshot",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "a snapshot file, a copy of member/snap/db, or the destination of a continuous backup");
    private static final Flag<Long> BUMP = Flag.value(
            "bump-revision",
            ValueType.of("int", RecoveryCommands::bump),
            RecoveryRequest.DEFAULT_BUMP,
            "amount to add to the highest known revision, so that clients notice that the data was replaced; 0 for none");

    static final Flag<List<String>> WITHOUT = Flag.repeated(
            "without",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "exclude a member whose host is lost");

    private static final Flag<List<String>> HOST = Flag.repeated(
            "host",
            ValueTypes.TEXT.named("member=address").completing(CompletionKind.HOST),
            "move a member whose host is lost to a new host, and update the cluster file");

    private static final Flag<Optional<String>> FROM = Flag.optional(
            "from",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "use the data of this member even if the others have a quorum, for example after they" + " started empty");

    private static final Flag<Boolean> EMPTY =
            Flag.bool("empty", "start without keys; only for a cluster that has never had a leader");

    private static final Flag<Boolean> SALVAGE =
            Flag.bool("salvage", "accept a result with lost or uncertain keys from a damaged database");

    private static final Flag<Optional<String>> IN_PLACE = Flag.optional(
            "in-place",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "start this member once with etcd's force-new-cluster on its original data, then add the"
                    + " others as learners; the cluster keeps its ID and revisions. Refused for etcd releases in"
                    + " which this is unsafe");

    private static final Flag<Boolean> KEYS_UNCHANGED = Flag.bool(
            "keys-unchanged",
            "do not pause Patroni in the restored data; it may then promote a former leader, and lose transactions");

    private static final String AUTH = """
    Logs in as root with a temporary certificate from the cluster's CA, sets the password that you enter, and tests it. No member is restarted, no data is lost, and authentication stays enabled.
      recover auth
      recover auth prod --new-password-file root.txt --yes""";

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("recover restore", "Rebuilds a cluster from a snapshot")
                        .details("""
                            Verifies the snapshot, and restores it next to the old data on every host in the cluster file. Then stops all members, moves the old data aside, and starts the members together as a new cluster. Missing binaries, certificates and units are installed again. Patroni clusters are paused in the restored data.

                            Old data is never deleted. If the command is interrupted, run it again.

                              recover restore backup.db
                              recover restore backup.db prod --host etcd1=10.0.1.1 --without etcd3
                              recover restore rclone:s3:backups/prod --at 10:42""")
                        .arguments(SNAPSHOT, ClusterChoice.NAME)
                        .flags(PointFlags.AT, PointFlags.REVISION)
                        .runs(this::restore),
                command("recover force-new-cluster", "Rebuilds a cluster from a surviving member")
                        .details("""
                            Use this command for a cluster that has permanently lost its quorum. It selects the surviving member with the most recent data, and first shows what may be lost. It then copies that member's data, lets etcd apply the entire write-ahead log to the copy, and starts all members as a new cluster with the result. If the data is damaged, it uses the undamaged parts of the database and the log. A result with lost or uncertain keys needs --salvage. This also works for a single-member cluster. Patroni clusters are paused in the new data, except with --in-place.

                            Old data is never changed or deleted. If the command is interrupted, run it again. Use --without to exclude members whose hosts are lost.

                              recover force-new-cluster
                              recover force-new-cluster prod --without etcd2 --without etcd3""")
                        .arguments(ClusterChoice.NAME)
                        .flags(FROM, IN_PLACE, SALVAGE, EMPTY, OmittedKeys.ALL, OmittedKeys.PREFIX)
                        .runs(this::forceNewCluster),
                authentication());
    }

    private CommandSpec authentication() {
        return common("recover auth", "Sets a new password for root if nobody can log in")
                .details(AUTH)
                .effect(Effect.DISRUPTS)
                .arguments(ClusterChoice.NAME)
                .flags(NewPasswordFlags.FILE, NewPasswordFlags.ENVIRONMENT)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE)
                .runs(this::setPassword);
    }

    private CommandSpec.Builder command(String words, String summary) {
        return common(words, summary)
                .effect(Effect.DESTROYS)
                .flags(WITHOUT, HOST, BUMP, KEYS_UNCHANGED, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    private CommandSpec.Builder common(String words, String summary) {
        return CommandSpec.named(words, summary)
                .group("Recovery")
                .longRunning()
                .changes(choice::target)
                .flags(ClusterChoice.FILE, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT);
    }

    private void setPassword(Invocation invocation) throws Exception {
        KnownCluster cluster = choice.cluster(invocation);
        ReplayNotes notes = ReplayNotes.current(); // a step asks, on another thread
        var typed = new AtomicReference<String>();
        Supplier<String> password = () -> {
            typed.set(notes.during(() -> shared.passphrases().newPassword(invocation, RootCertificate.USER)));
            return Objects.requireNonNull(typed.get());
        };
        var recovery = new RecoverAuthentication(password, shared.passphrases().once(invocation));
        shared.operations().run(invocation, cluster, recovery);
        Optional.ofNullable(typed.get()).ifPresent(chosen -> followPassword(invocation, cluster, chosen));
    }

    private void followPassword(Invocation invocation, KnownCluster cluster, String password) {
        new KeptLogin(shared.contexts(), shared.resolver(), shared.sessions(), shared.connections())
                .follow(Optional.of(cluster.name()), new Credentials(RootCertificate.USER, password), invocation::note);
        new BackupLogins(cluster.clusterDirectory())
                .afterChangeOf(RootCertificate.USER)
                .forEach(invocation::note);
    }

    private void restore(Invocation invocation) throws Exception {
        KnownCluster cluster = onNewHosts(invocation, ClusterDraft::takeForRestore);
        Recovery recovery = recovery(invocation, cluster);
        var readers = new RestoreSource.Readers(cluster, recovery.members(cluster.spec()));
        try (var restore = new RestoreCluster(
                RestoreSource.of(shared.backups(), shared.clock(), invocation, invocation.get(SNAPSHOT), readers),
                recovery)) {
            run(invocation, cluster, restore);
        }
    }

    private void forceNewCluster(Invocation invocation) throws Exception {
        OmittedKeys.of(invocation).requireSalvage(invocation.get(SALVAGE));
        KnownCluster cluster = onNewHosts(invocation, ClusterDraft::takeIfRebuilding);
        Optional<String> from = source(invocation, cluster);
        Optional<NodeSpec> survivor = invocation.get(IN_PLACE).map(cluster::member);
        if (invocation.get(EMPTY)) {
            try (var restore = new RestoreCluster(RestoreSource.empty(cluster), recovery(invocation, cluster))) {
                run(invocation, cluster, restore);
            }
        } else if (survivor.isPresent()) {
            forceInPlace(invocation, cluster, survivor.get());
        } else {
            forceFromData(invocation, cluster, from);
        }
    }

    private void forceFromData(Invocation invocation, KnownCluster cluster, Optional<String> from) throws Exception {
        try (WorkDirectory work = WorkDirectory.in(shared.stateDirectory())) {
            var salvage = Optional.of(new PageSalvage(
                    shared.thisMachine(), work.path(), invocation.get(SALVAGE), OmittedKeys.of(invocation)));
            run(invocation, cluster, new ForceNewCluster(cluster.name(), recovery(invocation, cluster), from, salvage));
        }
    }

    private static Optional<String> source(Invocation invocation, KnownCluster cluster) {
        Optional<String> from = invocation.get(FROM).map(cluster::member).map(NodeSpec::name);
        requireOneSource(invocation);
        if (from.filter(invocation.get(WITHOUT)::contains).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--without excludes " + from.get() + ", but its data is to be used",
                    "remove it from --without");
        }
        return from;
    }

    private static void requireOneSource(Invocation invocation) {
        for (Flag<?> alone : List.of(IN_PLACE, EMPTY)) {
            for (Flag<?> other : List.of(FROM, SALVAGE, EMPTY)) {
                if (!alone.equals(other) && isSet(invocation, alone) && isSet(invocation, other)) {
                    throw OperatorException.of(
                            ExitCode.BAD_ARGUMENTS,
                            "--%s and --%s cannot be used together".formatted(other.name(), alone.name()),
                            "use only one of them");
                }
            }
        }
    }

    private static boolean isSet(Invocation invocation, Flag<?> flag) {
        return invocation.given(flag) && !Boolean.FALSE.equals(invocation.get(flag));
    }

    private void forceInPlace(Invocation invocation, KnownCluster cluster, NodeSpec survivor) throws Exception {
        Recovery recovery = recovery(invocation, cluster);
        boolean resumed = RejoinMembers.isDue(cluster, survivor, recovery, () -> isHealthy(cluster));
        if (!resumed) {
            shared.operations().run(invocation, cluster, new ForceInPlace(cluster, survivor, recovery));
            if (invocation.dryRun()) {
                invocation.note("afterwards, the other members join as learners");
                return;
            }
        }
        boolean approved = invocation.given(PlanHash.APPROVE); // the hash was that of the first plan
        var rejoin = new RejoinMembers(survivor, recovery, resumed || (invocation.assumeYes() && !approved));
        run(invocation, cluster, rejoin);
    }

    private boolean isHealthy(KnownCluster cluster) throws InterruptedException {
        try (EtcdClient client =
                shared.clients().connect(shared.operations().access().connection(cluster))) {
            return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                    && state.members().stream().allMatch(MemberState::healthy);
        }
    }

    /** Afterwards the saved connection follows members that have new URLs. */
    private void run(Invocation invocation, KnownCluster cluster, ClusterOperation recovery) throws Exception {
        boolean moves = cluster.hasNewAddresses() || cluster.changesTls();
        shared.operations().run(invocation, cluster, recovery);
        if (moves && !invocation.dryRun()) {
            shared.clusterContexts()
                    .update(cluster.name(), shared.operations().access().connection(cluster), invocation::note);
        }
    }

    private KnownCluster onNewHosts(Invocation invocation, Function<ClusterDraft, KnownCluster> edits) {
        KnownCluster cluster = edits.apply(choice.cluster(invocation).draft());
        for (String word : invocation.get(HOST)) {
            NodeSpec member = NodeSpec.parse(word);
            cluster = cluster.with(text -> text.withAddress(member.name(), member.address()));
        }
        return cluster;
    }

    private Recovery recovery(Invocation invocation, KnownCluster cluster) {
        List<String> without = invocation.get(WITHOUT);
        Set<String> gone = without.isEmpty() ? Set.of() : cluster.members(without);
        PlanOptions options = PlanOptions.of(shared.passphrases().once(invocation))
                .withPark(true)
                .withOutage(true)
                .asRecovery();
        var recovery = new Recovery(options, invocation.get(BUMP), RandomToken.next(), gone, shared.clock());
        if (invocation.get(KEYS_UNCHANGED)) {
            recovery.leaveKeysUnchanged();
        }
        return recovery;
    }

    /** The upper limit leaves room for the revisions of the snapshot and for later ones. */
    private static long bump(String word) throws BadValueException {
        long amount = ValueTypes.INT64.parse(word);
        if (amount < 0 || amount > Long.MAX_VALUE / 2) {
            throw new BadValueException("must be between 0 and " + Long.MAX_VALUE / 2);
        }
        return amount;
    }
}
