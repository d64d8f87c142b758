package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.backup.agent.AgentClock;
import dev.quorate.backup.agent.BackupAgent;
import dev.quorate.backup.agent.BackupAgentSettings;
import dev.quorate.backup.agent.BackupAgentTools;
import dev.quorate.backup.agent.BucketTarget;
import dev.quorate.backup.agent.DestinationWriter;
import dev.quorate.backup.agent.DirectoryWriter;
import dev.quorate.backup.agent.SnapshotSaving;
import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.feature.SharedServices;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a line of {@code snapshot follow}. */
record FollowCommand(SharedServices shared, SnapshotSaving saving) {

    private static final String STOPPED =
            "status and doctor fail until the backup agent runs again; if you no longer need this backup, run: snapshot follow --forget ";

    /** A directory is created only now: one that disappears later may be a disk that is no longer mounted. */
    void follow(Invocation invocation, String word, Optional<String> name, BackupAgentSettings settings)
            throws InterruptedException {
        Supplier<DestinationWriter> targets = targets(word, invocation);
        if (invocation.dryRun()) {
            invocation.note("would save a snapshot and all later changes to "
                    + targets.get().destination());
            return;
        }
        Session given = shared.sessions().current();
        Session session = new Session(
                given.cluster().or(() -> name), given.etcd(), given.options(), given.login(), given.layers());
        shared.connections().client().keys().range(RangeRequest.HEALTH);
        if (targets.get() instanceof DirectoryWriter target) {
            create(target.directory());
        }
        BackupAgentTools tools = new BackupAgentTools(
                () -> under(session, shared.connections()::client),
                session.shownName(),
                (file, note) -> under(session, () -> {
                    saving.save(file, note);
                    return file;
                }),
                () -> session.cluster()
                        .flatMap(cluster -> RecordCopies.in(
                                new ClusterDirectory(shared.stateDirectory().cluster(cluster)))),
                shared.stateDirectory(),
                new AgentClock(shared.clock()),
                invocation::note);
        var checked = new AtomicReference<String>();
        Consumer<String> remember = KnownDestinations.of(shared.stateDirectory(), session)::add;
        new BackupAgent(targets, settings, tools, remember.andThen(checked::set)).run();
        Optional.ofNullable(checked.get()).map(Quoting::of).map(STOPPED::concat).ifPresent(invocation::note);
    }

    void forget(Invocation invocation, String word) throws InterruptedException {
        KnownDestinations known = shared.backups().known();
        String destination = known.all().contains(word)
                ? word
                : targets(word, invocation).get().destination();
        if (!known.all().contains(destination)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    destination + " is not a known backup destination of "
                            + shared.sessions().current().shownName(),
                    known.all().isEmpty()
                            ? "no backup destination is known, so there is nothing to forget"
                            : "specify one of: " + String.join(", ", known.all()));
        }
        if (!invocation.dryRun()) {
            known.remove(destination::equals);
        }
        invocation.note(((invocation.dryRun() ? "would forget " : "forgot ") + destination) + "; its files are kept");
    }

    private Supplier<DestinationWriter> targets(String word, Invocation invocation) throws InterruptedException {
        if (word.isEmpty() || word.chars().anyMatch(Character::isISOControl)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the backup destination is empty or contains a control character",
                    "specify a directory or rclone:REMOTE:PATH");
        }
        return switch (shared.backups().locations().directory(word)) {
            case LocalStorage local ->
                () -> new DirectoryWriter(local.directory().toAbsolutePath().normalize());
            case RcloneStorage bucket -> () -> new BucketTarget(bucket, invocation::note);
            default ->
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the backup agent cannot write to a directory on another host",
                        "run the agent on that host, or use an rclone sftp remote");
        };
    }

    private static void create(Path directory) {
        try {
            PrivateFiles.createDirectory(directory);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(directory, e);
        }
    }

    /** Other threads do not have the session of the line. */
    private <T> T under(Session session, Callable<T> work) {
        try {
            return shared.sessions().under(session, work::call);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
