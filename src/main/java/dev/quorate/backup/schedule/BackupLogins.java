package dev.quorate.backup.schedule;

import dev.quorate.backup.schedule.InstalledServices.Kind;
import dev.quorate.backup.schedule.InstalledServices.Service;
import dev.quorate.base.time.GoDuration;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Visible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says which backups on the hosts of {@code cluster} can no longer log in, and gives the commands that correct that. */
public record BackupLogins(ClusterDirectory cluster) {

    /** The services that have the same settings. */
    private record Installed(Kind kind, Service service) {}

    /** The lines to show after {@code user} has got a new password or was deleted; none if no backup is affected. */
    public List<String> afterChangeOf(String user) {
        return warning("log in as " + Quoting.of(user) + " with a password that is no longer valid", Optional.of(user));
    }

    /** The lines to show after authentication was enabled. */
    public List<String> afterEnabling() {
        return warning(
                "have no password, and fail unless their certificate belongs to a user with the role root",
                Optional.empty());
    }

    /** Whether a backup may log in as {@code user}; if that is empty, whether one has no login. */
    public boolean concern(Optional<String> user) {
        return !installed(user).isEmpty();
    }

    private List<String> warning(String what, Optional<String> user) {
        Map<Installed, List<String>> affected = installed(user);
        if (affected.isEmpty()) {
            return List.of();
        }
        boolean known = user.isEmpty()
                || affected.keySet().stream()
                        .anyMatch(each -> each.service().user().isPresent());
        List<String> lines = new ArrayList<>();
        lines.add("warning: the backups on the hosts " + (known ? "" : "may ") + what
                + (user.isPresent() ? ", so they will fail." : "."));
        lines.add("To correct this, log in as a user who has the role root, and run:");
        affected.forEach((installed, members) -> lines.add("  " + command(installed, members)));
        return lines.stream().map(Visible::line).toList();
    }

    private Map<Installed, List<String>> installed(Optional<String> user) {
        var services = new InstalledServices(cluster);
        Map<Installed, List<String>> found = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            for (String member : services.members(kind)) {
                services.of(kind, member)
                        .filter(service -> logsInAs(service, user))
                        .ifPresent(
                                service -> found.computeIfAbsent(new Installed(kind, service), _ -> new ArrayList<>())
                                        .add(member));
            }
        }
        return found;
    }

    /** Earlier releases have recorded only the name of the file with the login. */
    private static boolean logsInAs(Service service, Optional<String> user) {
        return service.user().isPresent()
                ? service.user().equals(user)
                : service.sources().login().isPresent() == user.isPresent();
    }

    private String command(Installed installed, List<String> members) {
        Service service = installed.service();
        List<String> words = new ArrayList<>(List.of("snapshot", "schedule", cluster.name(), "--copy-login"));
        if (installed.kind() == Kind.AGENT) {
            words.add("--continuous");
        }
        if (!service.isForEveryMember()) {
            members.forEach(member -> words.addAll(List.of("--member", member)));
        }
        flags(installed).forEach((name, value) -> words.addAll(List.of("--" + name, value)));
        if (Boolean.parseBoolean(service.values().get("compress"))) {
            words.add("--compress");
        }
        return words.stream().map(Quoting::of).collect(Collectors.joining(" "));
    }

    private static Map<String, String> flags(Installed installed) {
        Service service = installed.service();
        Map<String, String> values = service.values();
        boolean uploads = !service.upload().isEmpty();
        Map<String, String> flags = new LinkedHashMap<>();
        flags.put("every", duration(values.getOrDefault("every", "")));
        flags.put("keep", values.getOrDefault("keep", ""));
        flags.put("within", duration(values.getOrDefault("within", "")));
        flags.put("directory", installed.kind() == Kind.AGENT && uploads ? "" : values.getOrDefault("directory", ""));
        flags.put("upload", uploads ? "rclone:" + service.upload() : "");
        flags.put("keep-uploaded", values.getOrDefault("keep_uploaded", "").replace("all", ""));
        flags.put(
                "rclone-config", service.sources().rclone().map(Path::toString).orElse(""));
        flags.put("package", service.sources().archive().map(Path::toString).orElse(""));
        flags.values().removeIf(String::isEmpty);
        return flags;
    }

    private static String duration(String seconds) {
        return seconds.matches("[1-9]\\d{0,11}") ? GoDuration.brief(Duration.ofSeconds(Long.parseLong(seconds))) : "";
    }
}
