package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.EssentialFiles;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.HostRecord;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Optional;

/** {@code cluster adopt --update}: brings this machine's copy of a cluster up to the record on its hosts. */
record CopyUpdater(MemberChanges changes, ClusterAccess access) {

    static final Flag<Boolean> UPDATE = Flag.bool(
            "update", "update this machine's copy of the cluster from the record on its hosts; local edits are kept");
    static final Flag<Optional<String>> FROM = Flag.optional(
            "from",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "with --update: use the record on the host of this member, if the records have forked");
    static final Flag<Boolean> KEEP_FILE = Flag.bool(
            "keep-file",
            "with --update: do not change the cluster file; the next 'cluster up' then undoes the changes that it lacks");

    /** Whether the command asks for an update. Refuses the flags that would have no effect either way. */
    static boolean isRequested(Invocation invocation) {
        List<Flag<?>> own = List.of(UPDATE, FROM, KEEP_FILE);
        List<Flag<?>> common = List.of(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT);
        boolean update = invocation.get(UPDATE);
        for (Flag<?> flag : invocation.command().flags()) {
            if (invocation.given(flag)
                    && !common.contains(flag)
                    && !flag.equals(UPDATE)
                    && own.contains(flag) != update) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "--%s %s --update".formatted(flag.name(), update ? "cannot be used with" : "requires"),
                        "omit --" + flag.name());
            }
        }
        return update;
    }

    void run(Invocation invocation) throws InterruptedException {
        KnownCluster cluster = changes.choice().cluster(invocation, invocation.get(AdoptCommands.NAME));
        access.saved().requireName(cluster);
        CopyComparison found = CopyComparison.of(cluster, HostRecords.read(access.hosts(), cluster, _ -> true));
        found.hosts().warnings().forEach(invocation::note);
        if (found.standing() == CopyComparison.Standing.REMOVED) {
            forget(invocation, found);
            return;
        }
        var update = CopyUpdate.requested(found, chosen(invocation, found));
        List<String> unasked = found.hosts().in(HostRecord.State.NOT_REACHED);
        if (!unasked.isEmpty()) {
            invocation.note(
                    "warning: cannot reach %s, which may know of later changes".formatted(String.join(", ", unasked)));
        }
        boolean current = found.unseen().isEmpty()
                && !invocation.given(FROM)
                && new EssentialFiles(cluster.clusterDirectory()).unusable().isEmpty();
        if (!found.unseen().isEmpty()) {
            found.statement().lines().forEach(invocation::note);
        }
        if (!invocation.dryRun() && !invocation.get(KEEP_FILE)) {
            update.applyToExternalFile(invocation::note);
        }
        if (current) {
            invocation.note("this machine's copy of %s is up to date".formatted(cluster.name()));
        } else if (invocation.dryRun()) {
            invocation.note("would update " + cluster.clusterDirectory().directory());
        } else {
            apply(invocation, update, cluster);
        }
    }

    private void forget(Invocation invocation, CopyComparison found) {
        KnownCluster cluster = found.copy().cluster();
        found.statement().lines().forEach(invocation::note);
        if (invocation.dryRun()) {
            invocation.note("would update " + cluster.clusterDirectory().directory());
            return;
        }
        changes.contexts().get().forget(cluster.name(), invocation::note);
        found.copy().forgetCluster();
        invocation.note("updated %s; to create an empty cluster, run 'cluster up %s'"
                .formatted(cluster.clusterDirectory().directory(), cluster.name()));
    }

    private void apply(Invocation invocation, CopyUpdate update, KnownCluster cluster) throws InterruptedException {
        access.saved().beforeJoining(invocation, cluster);
        if (invocation.get(KEEP_FILE)) {
            update.applyExceptFile(invocation::note);
        } else {
            update.apply(invocation::note);
        }
        access.after(update, invocation::note);
        changes.updateConnection(invocation, cluster.saved());
        invocation.note("updated " + cluster.clusterDirectory().directory());
    }

    private static SharedRecord chosen(Invocation invocation, CopyComparison found) {
        KnownCluster cluster = found.copy().cluster();
        Optional<String> from = invocation.get(FROM).map(cluster::member).map(NodeSpec::name);
        if (from.isPresent()) {
            return found.hosts().records().stream()
                    .filter(record -> found.hosts().holders(record).contains(from.get()))
                    .findFirst()
                    .orElseThrow(() -> OperatorException.of(
                            ExitCode.ERROR,
                            "no record could be read on the host of " + from.get(),
                            "choose another member with --from"));
        }
        if (found.standing() == CopyComparison.Standing.FORKED) {
            throw found.refusal();
        }
        Optional<SharedRecord> latest = found.unseen().stream().findFirst().or(found::base);
        if (latest.isEmpty() || found.hosts().records().isEmpty()) {
            found.hosts().requireKnownFormat();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "no record of %s could be read on its hosts".formatted(cluster.name()),
                    "the next change writes one; to compare the hosts with the cluster file, run 'cluster drift %s'"
                            .formatted(cluster.name()));
        }
        return latest.get();
    }
}
