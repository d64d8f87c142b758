package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a {@link SnapshotSchedule} back from its {@linkplain SnapshotSchedule#values values}, and from the files with its logins. */
public final class ScheduleReader {

    private static final Pattern VARIABLE = Pattern.compile("(?m)^(\\w+)=(.*)$");

    private ScheduleReader() {}

    /** The schedule on the host of {@code member}; empty if it has none. */
    public static Optional<SnapshotSchedule> on(NodeLayout member) throws InterruptedException {
        var layout = new ScheduleLayout(member);
        HostFiles files = member.host().files();
        Optional<String> settings = files.presentText(layout.settings());
        return settings.isEmpty()
                ? Optional.empty()
                : of(
                        variables(settings.get()),
                        new SnapshotSchedule.Logins(
                                files.presentText(layout.login()), files.presentText(layout.rcloneConfiguration())));
    }

    /** @throws OperatorException if the record is damaged, or a file with a login cannot be read */
    public static SnapshotSchedule of(InstalledServices.Service service) {
        return of(
                        service.values(),
                        logins(service.sources().login(), service.sources().rclone()))
                .orElseThrow(() -> OperatorException.of(ExitCode.ERROR, "the record of its settings is damaged"));
    }

    /** The variables in the settings of a host, without their quotes. */
    static Map<String, String> variables(String settings) {
        return VARIABLE.matcher(settings)
                .results()
                .collect(Collectors.toMap(
                        found -> found.group(1),
                        found -> found.group(2).replaceFirst("^'(.*)'$", "$1").replace("'\\''", "'"),
                        (first, _) -> first));
    }

    /** Empty if {@code values} are not those of a schedule. */
    private static Optional<SnapshotSchedule> of(Map<String, String> values, SnapshotSchedule.Logins logins) {
        try {
            String uploaded = values.getOrDefault("keep_uploaded", "all");
            var schedule = new SnapshotSchedule(
                    Duration.ofSeconds(Long.parseLong(values.getOrDefault("every", ""))),
                    Path.of(values.getOrDefault("directory", "")),
                    Integer.parseInt(values.getOrDefault("keep", "")),
                    Duration.ofSeconds(Long.parseLong(values.getOrDefault("within", "0"))),
                    new SnapshotSchedule.Upload(
                            values.getOrDefault("upload", ""),
                            uploaded.equals("all") ? Optional.empty() : Optional.of(Integer.valueOf(uploaded))),
                    Boolean.parseBoolean(values.get("every_member")),
                    logins,
                    Boolean.parseBoolean(values.get("compress")));
            boolean valid = schedule.directory().isAbsolute()
                    && schedule.keep() > 0
                    && SnapshotSchedule.calendar(schedule.every()).isPresent();
            return valid ? Optional.of(schedule) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** @throws OperatorException if a file cannot be read */
    public static SnapshotSchedule.Logins logins(Optional<Path> login, Optional<Path> rclone) {
        return new SnapshotSchedule.Logins(login.map(ScheduleReader::login), rclone.map(ScheduleReader::configuration));
    }

    private static String login(Path file) {
        String login = new String(SecretFile.firstLine("login", file));
        if (!login.matches("[^:]+:.+")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " does not contain a login",
                    "put USER:PASSWORD on the first line of the file");
        }
        return login;
    }

    private static String configuration(Path file) {
        try {
            return TextFile.decode(SmallFile.read(file));
        } catch (IOException e) {
            throw new OperatorException(
                    SnapshotFaults.unreadable(file, e)
                            .failure()
                            .withHint("run 'rclone config file' to find rclone's configuration file"),
                    e);
        }
    }
}
