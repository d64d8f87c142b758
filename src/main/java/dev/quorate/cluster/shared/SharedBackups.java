package dev.quorate.cluster.shared;

import dev.quorate.base.job.Tolerated;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a record says about backups: directories on members, and the names of rclone remotes. A directory of this machine or of another host
 * stays local. So does a connection string of rclone, which can contain a password or a command to run.
 */
final class SharedBackups {

    private static final String REMOTE = "\\w[\\w.+@ -]*:.*";
    private static final Pattern SETTING = Pattern.compile(
            "(TIMER|AGENT)/[\\w.-]+/(every|directory|keep|within|upload|keep_uploaded|every_member|compress|user)");

    private SharedBackups() {}

    /** Accepts the destinations of continuous backups that are shared. */
    static Predicate<String> isShared(List<String> members) {
        return destination -> destination.matches("rclone:" + REMOTE)
                || members.stream()
                        .anyMatch(member -> destination.startsWith(member + ":/") && !member.equals("rclone"));
    }

    /** The installed timers and agents, without the local files that they were installed from. */
    static String services(String text) {
        Properties all = read(text);
        var shared = new Properties();
        all.stringPropertyNames().stream()
                .filter(name -> SETTING.matcher(name).matches()
                        && all.getProperty(service(name) + "upload", "").matches("|" + REMOTE))
                .filter(name -> all.getProperty(name).matches("\\P{C}*"))
                .forEach(name -> shared.setProperty(name, all.getProperty(name)));
        return write(shared);
    }

    /** {@code shared}, with the local files of those services of {@code own} that nobody has changed. */
    static String withLocalServices(String shared, String own) {
        Properties theirs = read(shared);
        Properties before = read(services(own));
        Set<String> changed = Stream.concat(
                        theirs.stringPropertyNames().stream(), before.stringPropertyNames().stream())
                .filter(name -> !Objects.equals(theirs.get(name), before.get(name)))
                .map(SharedBackups::service)
                .collect(Collectors.toSet());
        Properties all = read(own);
        all.keySet().removeIf(name -> changed.contains(service(name.toString())));
        all.putAll(theirs);
        return write(all);
    }

    private static String service(String setting) {
        return setting.substring(0, setting.lastIndexOf('/') + 1);
    }

    private static Properties read(String text) {
        var all = new Properties();
        try {
            all.load(new StringReader(text));
            return all;
        } catch (IOException | IllegalArgumentException e) {
            Tolerated.failure("parse the record of backup services", e);
            return new Properties(); // as for a damaged file on this machine
        }
    }

    private static String write(Properties all) {
        var text = new StringWriter();
        try {
            all.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return SharedFiles.lines(text.toString().lines().filter(line -> !line.startsWith("#")));
    }
}
