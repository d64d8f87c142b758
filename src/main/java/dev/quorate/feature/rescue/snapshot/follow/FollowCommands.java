package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.backup.agent.BackupAgentSettings;
import dev.quorate.backup.agent.SnapshotSaving;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The command {@code snapshot follow}. */
public record FollowCommands(SharedServices shared, SnapshotSaving saving) implements CommandGroup {

    private static final Argument<String> DESTINATION = Argument.required(
            "destination",
            ValueTypes.TEXT.named("destination").completing(CompletionKind.DIRECTORY),
            "DIRECTORY or rclone:REMOTE:PATH");
    private static final Flag<Duration> EVERY = Flag.value(
            "every",
            ValueType.of("duration", FollowCommands::interval),
            Duration.ofHours(1),
            "interval between snapshots");
    private static final Flag<Integer> KEEP = Flag.value(
            "keep",
            ValueTypes.COUNT,
            24,
            "number of snapshots to keep; any time within this number times --every can be restored");
    private static final Flag<Duration> WITHIN =
            Flag.value("within", ValueTypes.DURATION, Duration.ZERO, "also keep snapshots newer than this, such as 7d");
    private static final Flag<Optional<String>> NAME = Flag.optional(
            "name",
            ValueType.of("name", FollowCommands::name),
            "name of the cluster in the backup, if no context is in use");
    private static final Flag<Boolean> COMPRESS = Flag.bool("compress", "compress the snapshots with gzip");
    private static final Flag<Boolean> FORGET = Flag.bool(
            "forget", "do not start a backup; make status, doctor and recover stop checking this destination");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("snapshot follow", "Saves a snapshot and then every change, until it is stopped")
                        .group("Snapshots")
                        .longRunning()
                        .answeredByMembers()
                        .details("""
                        Runs a backup agent. With its continuous backup, recover restore can return to any saved time or
                        revision. The agent continues an existing backup, retries after failures of the cluster or the
                        destination, and deletes old snapshots with their changes. Once a backup exists, status and doctor
                        fail if its agent has stopped. With authentication, the agent requires the root role. To run the
                        agent on a host, use snapshot schedule --continuous.

                          snapshot follow backups/prod
                          snapshot follow rclone:s3:backups/prod --every 6h --within 7d
                          snapshot follow --forget backups/prod
                        """)
                        .arguments(DESTINATION)
                        .flags(EVERY, KEEP, WITHIN, NAME, COMPRESS, FORGET)
                        .runs(this::follow));
    }

    private void follow(Invocation invocation) throws InterruptedException {
        FollowCommand following = new FollowCommand(shared, saving);
        if (invocation.get(FORGET)) {
            following.forget(invocation, invocation.get(DESTINATION));
            return;
        }
        following.follow(
                invocation,
                invocation.get(DESTINATION),
                invocation.get(NAME),
                new BackupAgentSettings(
                        invocation.get(EVERY),
                        new Retention(invocation.get(KEEP), invocation.get(WITHIN)),
                        invocation.get(COMPRESS)));
    }

    private static String name(String word) throws BadValueException {
        if (!word.matches("\\w[\\w.-]*")) {
            throw new BadValueException("must contain only letters, digits, dots and dashes");
        }
        return word;
    }

    private static Duration interval(String word) throws BadValueException {
        Duration every = ValueTypes.DURATION.parse(word);
        if (every.toSeconds() < 1) {
            throw new BadValueException("must be at least 1s");
        }
        return every;
    }
}
