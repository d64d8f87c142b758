package dev.quorate.change.schedule;

import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.node.LifeCycle;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * When a host saves snapshots, and what it does with them.
 *
 * @param every a duration for which there is a {@link #calendar}
 * @param keep how many of the newest snapshots stay, at least 1
 * @param within snapshots younger than this stay too
 * @param everyMember whether it is meant for all members, so that one without it is a problem
 */
public record SnapshotSchedule(
        Duration every,
        Path directory,
        int keep,
        Duration within,
        Upload upload,
        boolean everyMember,
        Logins logins,
        boolean compress) {

    private static final ShellScript SCRIPT = ShellScript.file("scheduled-snapshot", "save a snapshot");

    /**
     * @param location a directory as rclone names it, {@code REMOTE:PATH}; empty for none
     * @param keep how many of the newest snapshots of each member stay there; empty for all
     */
    public record Upload(String location, Optional<Integer> keep) {}

    /**
     * @param etcd {@code USER:PASSWORD}, if authentication is enabled
     * @param rclone the content of rclone's configuration file; empty to use that of root on the host
     */
    public record Logins(Optional<String> etcd, Optional<String> rclone) {
        public Optional<Credentials> credentials() {
            return etcd.map(login -> login.split(":", 2)).map(parts -> new Credentials(parts[0], parts[1]));
        }

        public Optional<String> user() {
            return credentials().map(Credentials::user);
        }

        /** What a plan must say about the login, as the end of a sentence. */
        public String statement() {
            return user().map(
                            user -> "; the password of " + user + " is stored on the host, where only root can read it")
                    .orElse("");
        }

        @Override
        public String toString() {
            return "Logins";
        }
    }

    /**
     * The calendar event (systemd.time(7)) that recurs {@code every}; empty unless it is minutes that divide an hour, or hours
     * that divide a day. Unlike an interval, a calendar event is not postponed by reboots.
     */
    public static Optional<String> calendar(Duration every) {
        long minutes = every.toMinutes();
        if (minutes < 1 || !every.equals(Duration.ofMinutes(minutes))) {
            return Optional.empty();
        }
        if (minutes < 60) {
            return Optional.of("*:0/" + minutes).filter(_ -> 60 % minutes == 0);
        }
        long hours = every.toHours();
        return Optional.of(hours == 24 ? "daily" : "0/" + hours + ":00")
                .filter(_ -> minutes % 60 == 0 && 24 % hours == 0);
    }

    /** Everything but the logins, by the names of the variables on a host. */
    public SequencedMap<String, String> values() {
        SequencedMap<String, String> values = new LinkedHashMap<>();
        values.put("every", Long.toString(every.toSeconds()));
        values.put("directory", directory.toString());
        values.put("keep", Integer.toString(keep));
        values.put("within", Long.toString(within.toSeconds()));
        values.put("upload", upload.location());
        values.put("keep_uploaded", upload.keep().map(String::valueOf).orElse("all"));
        values.put("every_member", Boolean.toString(everyMember));
        values.put("compress", Boolean.toString(compress));
        return values;
    }

    /** The {@link #values}, and the name of the user, for the record on this machine. */
    public Map<String, String> recorded() {
        Map<String, String> values = values();
        logins.user().ifPresent(user -> values.put("user", user));
        return values;
    }

    /** The files that a host needs for it. */
    List<RenderedFile> files(ScheduleLayout layout) {
        List<RenderedFile> files = new ArrayList<>();
        files.add(new RenderedFile(layout.script(), SCRIPT.text(), FileAccess.PRIVATE));
        files.add(new RenderedFile(
                layout.settings(),
                settings(layout.member(), support(layout).enterNetwork())
                        + support(layout).findPrograms(),
                FileAccess.PRIVATE));
        files.addAll(support(layout).files());
        logins.etcd().ifPresent(text -> files.add(new RenderedFile(layout.login(), text, FileAccess.PRIVATE)));
        logins.rclone()
                .ifPresent(text -> files.add(new RenderedFile(layout.rcloneConfiguration(), text, FileAccess.PRIVATE)));
        files.add(new RenderedFile(layout.serviceFile(), service(layout), FileAccess.PUBLIC));
        files.add(new RenderedFile(layout.timerFile(), timer(), FileAccess.PUBLIC));
        return files;
    }

    private String settings(NodeLayout layout, String enterNetwork) {
        ClusterSpec spec = layout.spec();
        String flags = new ClusterCertificates(spec)
                .etcdctlFlags(layout.member()).stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
        return values().entrySet().stream()
                        .map(value -> variable(value.getKey(), value.getValue()))
                        .collect(Collectors.joining())
                + identity(spec, layout.member())
                + variable("programs", spec.etcd().directory())
                + endpoint(spec, layout.member())
                + "connected() { " + enterNetwork + "\"$@\" " + flags + "; }\n";
    }

    /** The lines of the settings that name the cluster and the member. */
    static String identity(ClusterSpec cluster, NodeSpec member) {
        return variable("cluster", cluster.name()) + variable("member", member.name());
    }

    /** The line of the settings with the address of the member. */
    static String endpoint(ClusterSpec cluster, NodeSpec member) {
        return variable("endpoint", new MemberUrls(cluster).advertiseClients(member));
    }

    private static LifeCycle.ScriptSupport support(ScheduleLayout layout) {
        return layout.member()
                .runtime()
                .lifeCycle()
                .scriptSupport(layout.member(), layout.configuration())
                .orElseThrow();
    }

    private static String variable(String name, Object value) {
        return name + "=" + ShellCommand.quote(value.toString()) + "\n";
    }

    /** {@code User=} sets {@code HOME}, where rclone looks for its configuration. */
    private static String service(ScheduleLayout layout) {
        return """
                [Unit]
                Description=Save a snapshot of etcd
                After=%s
                StartLimitIntervalSec=0

                [Service]
                Type=oneshot
                User=root
                ExecStart=/bin/sh %s %s %s
                TimeoutStartSec=%d
                IOSchedulingPriority=7
                NoNewPrivileges=yes
                """.formatted(
                        support(layout).startedBy(),
                        layout.script(),
                        layout.configuration(),
                        layout.result(),
                        TestSchedule.LIMIT.toSeconds());
    }

    /** The random delay keeps the members from reading their databases at the same moment. */
    private String timer() {
        return """
                [Unit]
                Description=Save a snapshot of etcd every %s

                [Timer]
                OnCalendar=%s
                RandomizedDelaySec=%d
                AccuracySec=1
                Persistent=true

                [Install]
                WantedBy=timers.target
                """.formatted(
                        DurationText.text(every), calendar(every).orElseThrow(), Math.min(every.toSeconds() / 10, 600));
    }
}
