package dev.quorate.backup.schedule;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The timers and the backup agent that this machine has installed. Their settings are otherwise only on the hosts, and would be
 * lost with a disk. Of the secrets, only the names of their files are recorded.
 */
public record InstalledServices(ClusterDirectory cluster) {

    public enum Kind {
        TIMER,
        AGENT
    }

    /** The files on this machine that were given to {@code snapshot schedule}. */
    public record Sources(Optional<Path> login, Optional<Path> rclone, Optional<Path> archive) {}

    /** What is recorded about one service. */
    public record Service(Map<String, String> values) {

        public boolean isForEveryMember() {
            return Boolean.parseBoolean(values.get("every_member"));
        }

        /** As rclone names it; empty for none. */
        public String upload() {
            return values.getOrDefault("upload", "");
        }

        /** The user as whom it logs in with a password. */
        public Optional<String> user() {
            return Optional.ofNullable(values.get("user"));
        }

        public Sources sources() {
            return new Sources(file("login"), file("rclone"), file("package"));
        }

        private Optional<Path> file(String name) {
            return Optional.ofNullable(values.get(name)).map(Path::of);
        }
    }

    public Optional<Service> of(Kind kind, String member) {
        String prefix = kind + "/" + member + "/";
        Properties all = read();
        Map<String, String> values = all.stringPropertyNames().stream()
                .filter(name -> name.startsWith(prefix))
                .collect(Collectors.toMap(name -> name.substring(prefix.length()), all::getProperty));
        return values.isEmpty() ? Optional.empty() : Optional.of(new Service(values));
    }

    /** The members that have a service of this kind, sorted. */
    List<String> members(Kind kind) {
        return read().stringPropertyNames().stream()
                .map(name -> name.split("/", 3))
                .filter(parts -> parts.length == 3 && parts[0].equals(kind.name()))
                .map(parts -> parts[1])
                .distinct()
                .sorted()
                .toList();
    }

    /** A cluster has only one agent, so a new one replaces that of any member. */
    public void record(Kind kind, Set<String> members, Map<String, String> settings, Sources sources) {
        Map<String, String> values = new HashMap<>(settings);
        sources.login()
                .ifPresent(file -> values.put("login", file.toAbsolutePath().toString()));
        sources.rclone()
                .ifPresent(file -> values.put("rclone", file.toAbsolutePath().toString()));
        sources.archive()
                .ifPresent(file -> values.put("package", file.toAbsolutePath().toString()));
        Properties all = read();
        all.keySet()
                .removeIf(
                        name -> name.toString().startsWith(kind + "/") && (kind == Kind.AGENT || isOf(members, name)));
        members.forEach(member -> values.forEach((name, value) -> all.put(kind + "/" + member + "/" + name, value)));
        write(all);
    }

    public void forget(Set<String> members) {
        Properties all = read();
        if (all.keySet().removeIf(name -> isOf(members, name))) {
            write(all);
        }
    }

    private static boolean isOf(Set<String> members, Object name) {
        String[] kindMemberSetting = name.toString().split("/", 3);
        return kindMemberSetting.length == 3 && members.contains(kindMemberSetting[1]);
    }

    private Properties read() {
        var all = new Properties();
        try {
            all.load(new StringReader(
                    cluster.state(StateFile.BACKUP_SERVICES).text().orElse("")));
            return all;
        } catch (IOException | IllegalArgumentException _) {
            return new Properties(); // the record is damaged
        }
    }

    private void write(Properties all) {
        try {
            var text = new StringWriter();
            all.store(text, null);
            cluster.state(StateFile.BACKUP_SERVICES).write(text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
