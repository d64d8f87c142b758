package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.schedule.BackupAgentService;
import dev.quorate.change.schedule.QuoratePackage;
import dev.quorate.change.schedule.ScheduleReader;
import dev.quorate.change.schedule.SnapshotSchedule;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The flags of {@code snapshot schedule}. */
final class ScheduleArguments {

    private static final ValueType<Path> FILE = ValueType.of("file", Path::of).completing(CompletionKind.FILE);
    private static final Flag<Duration> EVERY = Flag.value(
            "every",
            ValueType.of("duration", ScheduleArguments::interval),
            Duration.ofHours(1),
            "interval between snapshots");
    private static final Flag<Integer> KEEP =
            Flag.value("keep", ValueTypes.COUNT, 24, "number of snapshots to keep on each host");
    private static final Flag<Optional<Path>> DIRECTORY = Flag.optional(
            "directory",
            ValueType.of("directory", ScheduleArguments::directory),
            "directory for the snapshots on the hosts (default: /var/backups/etcd/CLUSTER)");
    private static final Flag<Optional<String>> UPLOAD = Flag.optional(
            "upload",
            ValueType.of("location", ScheduleArguments::remote),
            "also copy each snapshot to rclone:REMOTE:PATH, using rclone on the host");
    private static final Flag<Optional<Integer>> KEEP_UPLOADED = Flag.optional(
            "keep-uploaded", ValueTypes.COUNT, "number of uploaded snapshots to keep for each member (default: all)");
    private static final Flag<Optional<Path>> RCLONE = Flag.optional(
            "rclone-config",
            FILE,
            "rclone configuration to copy to the hosts (default: root's configuration on each host)");
    private static final Flag<Optional<Path>> LOGIN = Flag.optional(
            "login-file", FILE, "file with USER:PASSWORD of a user who has the root role, to copy to the hosts");
    private static final Flag<Boolean> COPY_LOGIN = Flag.bool(
            "copy-login",
            "copy the user and password with which you are logged in to the hosts, instead of --login-file");

    static final Flag<Boolean> CONTINUOUS = Flag.bool(
            "continuous", "install a backup agent (snapshot follow) on one host, which also saves every change");
    private static final Flag<Optional<Path>> PACKAGE = Flag.optional(
            "package",
            FILE,
            "with --continuous: the Quorate .tar.gz package to install on the host (default: this" + " installation)");

    private ScheduleArguments() {}

    static Flag<?>[] flags() {
        return new Flag<?>[] {
            EVERY,
            KEEP,
            SnapshotDirectoryCommands.WITHIN,
            DIRECTORY,
            UPLOAD,
            KEEP_UPLOADED,
            RCLONE,
            LOGIN,
            COPY_LOGIN,
            SnapshotCommands.COMPRESS,
            CONTINUOUS,
            PACKAGE
        };
    }

    /** @param members those that the line names */
    static BackupAgentChange agent(
            Values values,
            KnownCluster cluster,
            List<String> members,
            StateDirectory stateDirectory,
            SnapshotSchedule.Logins logins) {
        refuseIf(members.size() > 1, "a continuous backup runs on only one host", "specify --member only once");
        refuseIf(values.given(KEEP_UPLOADED), "--keep-uploaded does not apply to --continuous", "use --keep instead");
        refuseIf(
                values.given(UPLOAD) && values.given(DIRECTORY),
                "a continuous backup has only one destination",
                "specify either --upload or --directory");
        String member = members.isEmpty()
                ? cluster.spec().members().getFirst().name()
                : cluster.member(members.getFirst()).name();
        return new BackupAgentChange(
                member,
                new BackupAgentService(schedule(values, cluster.name(), false, logins)),
                values.get(PACKAGE).map(QuoratePackage::archive).orElseGet(QuoratePackage::running),
                stateDirectory);
    }

    private static void refuseIf(boolean wrong, String what, String hint) {
        if (wrong) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, what, hint);
        }
    }

    /**
     * @param own the login of the session for this cluster; may ask for the password
     * @throws OperatorException if a file cannot be read
     */
    static SnapshotSchedule.Logins logins(Values values, Supplier<Optional<Credentials>> own) {
        refuseIf(
                values.get(COPY_LOGIN) && values.given(LOGIN),
                "--copy-login and --login-file cannot be used together",
                "specify only one of them");
        SnapshotSchedule.Logins inFiles = ScheduleReader.logins(values.get(LOGIN), values.get(RCLONE));
        if (!values.get(COPY_LOGIN)) {
            return inFiles;
        }
        Credentials login = own.get()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "--copy-login requires a login with a password, but you have none for this cluster",
                        "add --user root"));
        refuseIf(
                login.user().contains(":"),
                "a backup cannot log in as a user whose name has a colon",
                "log in as another user");
        return new SnapshotSchedule.Logins(Optional.of(login.user() + ":" + login.password()), inFiles.rclone());
    }

    static SnapshotSchedule schedule(
            Values values, String cluster, boolean everyMember, SnapshotSchedule.Logins logins) {
        refuseIf(
                values.get(KEEP_UPLOADED).isPresent() && values.get(UPLOAD).isEmpty(),
                "--keep-uploaded requires --upload",
                "add --upload rclone:REMOTE:PATH");
        refuseIf(
                values.given(PACKAGE) && !values.get(CONTINUOUS),
                "--package requires --continuous",
                "add --continuous, or omit --package");
        Path standard = ScheduleLayout.defaultDirectory(cluster);
        return new SnapshotSchedule(
                values.get(EVERY),
                values.get(DIRECTORY).orElse(values.get(CONTINUOUS) ? standard.resolve("continuous") : standard),
                values.get(KEEP),
                values.get(SnapshotDirectoryCommands.WITHIN),
                new SnapshotSchedule.Upload(values.get(UPLOAD).orElse(""), values.get(KEEP_UPLOADED)),
                everyMember,
                logins,
                values.get(SnapshotCommands.COMPRESS));
    }

    private static Duration interval(String word) throws BadValueException {
        Duration every = ValueTypes.DURATION.parse(word);
        if (SnapshotSchedule.calendar(every).isEmpty()) {
            throw new BadValueException(
                    "must be a number of minutes that divides an hour, or of hours that divides a day, such as"
                            + " 15m, 6h or 1d");
        }
        return every;
    }

    private static Path directory(String word) throws BadValueException {
        if (!word.matches("/\\P{Cntrl}+")) {
            throw new BadValueException("must be an absolute path");
        }
        return Path.of(word);
    }

    private static String remote(String word) throws BadValueException {
        return RcloneStorage.remoteIn(word)
                .orElseThrow(() -> new BadValueException("must be rclone:REMOTE:PATH, such as rclone:s3:bucket/etcd"));
    }

    /** The files that the settings come from. */
    static InstalledServices.Sources sources(Values values) {
        return new InstalledServices.Sources(values.get(LOGIN), values.get(RCLONE), values.get(PACKAGE));
    }
}
