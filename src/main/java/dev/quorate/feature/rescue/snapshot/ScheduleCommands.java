package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.schedule.SeenSchedule;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.ShareJournal;
import dev.quorate.change.schedule.SnapshotSchedule;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.passphrase.SudoFlags;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code snapshot schedule}, with {@code status} and {@code remove}. */
record ScheduleCommands(
        ClusterChoice choice,
        Supplier<OperationRunner> operations,
        Supplier<ClusterHosts> hosts,
        ContinuousBackups backups,
        Clock clock)
        implements CommandGroup {

    private static final Flag<List<String>> MEMBERS = Flag.repeated(
            "member",
            ValueTypes.TEXT.named("name").completing(CompletionKind.HOST),
            "use only the host of this member; can be repeated");

    private static final String INSTALL = """
            Each host saves a snapshot of its member, verifies it and deletes old snapshots. The first snapshot
            is saved immediately, as a test. To change the schedule, run the command again with all flags. Also
            run it again after adding members; doctor reminds you. --upload requires rclone on the
            hosts. Uploaded snapshots are deleted only with --keep-uploaded, and never while the host still
            has them. If authentication is enabled, add --copy-login or --login-file.

            With --continuous, the command instead installs Quorate and a service that runs snapshot follow, on
            the host of the first member or of --member. The service writes to --upload if given, otherwise to
            --directory. Existing timers are not changed.

              snapshot schedule --every 6h --keep 28
              snapshot schedule --member etcd2 --upload rclone:s3:backups/prod --rclone-config rclone.conf
              snapshot schedule --continuous --upload rclone:s3:backups/prod --rclone-config rclone.conf
            """;

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("snapshot schedule", "Installs a systemd timer that saves snapshots on the hosts")
                        .effect(Effect.WRITES)
                        .details(INSTALL)
                        .flags(ScheduleArguments.flags())
                        .flags(MEMBERS)
                        .flags(PlanHash.APPROVE)
                        .runs(this::install),
                command("snapshot schedule status", "Shows the age and the last result of scheduled snapshots")
                        .details("""
                                The exit status is 1 if no host has a schedule, or if a schedule is failing or cannot be checked.

                                  snapshot schedule status
                                """)
                        .runs(this::status),
                command("snapshot schedule remove", "Removes the snapshot timer from the hosts")
                        .effect(Effect.WRITES)
                        .details("""
                                Also removes the service of a continuous backup. Existing backups are kept.

                                  snapshot schedule remove --member etcd2
                                """)
                        .flags(MEMBERS)
                        .flags(PlanHash.APPROVE)
                        .runs(this::remove));
    }

    private CommandSpec.Builder command(String words, String summary) {
        return SnapshotCommands.command(words, summary)
                .changes(choice::target)
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT);
    }

    private void install(Invocation invocation) throws Exception {
        KnownCluster cluster = cluster(invocation);
        if (invocation.get(ScheduleArguments.CONTINUOUS)) {
            installAgent(invocation, cluster);
        } else {
            boolean everyMember = invocation.get(MEMBERS).isEmpty();
            change(
                    invocation,
                    cluster,
                    Optional.of(ScheduleArguments.schedule(
                            invocation, cluster.name(), everyMember, logins(invocation, cluster))));
        }
        ShareJournal.run(operations.get(), invocation, cluster);
    }

    private void installAgent(Invocation invocation, KnownCluster cluster) throws Exception {
        BackupAgentChange agent = ScheduleArguments.agent(
                invocation, cluster, invocation.get(MEMBERS), backups.stateDirectory(), logins(invocation, cluster));
        agents(cluster).around(invocation, () -> operations.get().run(invocation, cluster, agent));
        if (!invocation.dryRun()) {
            new InstalledServices(cluster.clusterDirectory())
                    .record(
                            InstalledServices.Kind.AGENT,
                            Set.of(agent.member()),
                            agent.service().settings().recorded(),
                            ScheduleArguments.sources(invocation));
        }
    }

    private SnapshotSchedule.Logins logins(Invocation invocation, KnownCluster cluster) {
        return ScheduleArguments.logins(
                invocation, () -> operations.get().access().saved().login(cluster.spec()));
    }

    private void remove(Invocation invocation) throws Exception {
        KnownCluster cluster = cluster(invocation);
        agents(cluster).around(invocation, () -> change(invocation, cluster, Optional.empty()));
        ShareJournal.run(operations.get(), invocation, cluster);
    }

    private InstalledBackupAgents agents(KnownCluster cluster) {
        return new InstalledBackupAgents(hosts.get(), cluster, backups, clock);
    }

    private void change(Invocation invocation, KnownCluster cluster, Optional<SnapshotSchedule> schedule)
            throws Exception {
        schedule.flatMap(_ -> ScheduleChange.warning(cluster.spec())).ifPresent(invocation::note);
        Set<String> members = cluster.members(invocation.get(MEMBERS));
        operations.get().run(invocation, cluster, new ScheduleChange(members, schedule));
        if (invocation.dryRun()) {
            return;
        }
        var installed = new InstalledServices(cluster.clusterDirectory());
        InstalledServices.Sources sources = ScheduleArguments.sources(invocation);
        schedule.ifPresentOrElse(
                wanted -> installed.record(InstalledServices.Kind.TIMER, members, wanted.recorded(), sources),
                () -> installed.forget(members));
        askAndRecord(cluster);
    }

    private void status(Invocation invocation) throws InterruptedException {
        KnownCluster cluster = cluster(invocation);
        SchedulesView view =
                new SchedulesView(askAndRecord(cluster), agents(cluster).progress());
        invocation.print(view);
        view.requireWorking();
    }

    private List<HostReply<Optional<ScheduleStatus>>> askAndRecord(KnownCluster cluster) throws InterruptedException {
        List<HostReply<Optional<ScheduleStatus>>> replies = HostReply.fromAll(hosts.get(), cluster, ScheduleStatus::of);
        SeenSchedule.keep(cluster.clusterDirectory(), replies, clock.instant());
        return replies;
    }

    private KnownCluster cluster(Invocation invocation) {
        KnownCluster cluster = choice.cluster(invocation);
        MemberOwner.require(OwnerTask.SCHEDULE, cluster.spec());
        return cluster;
    }
}
