package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.TlsMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code snapshot follow} as a service of systemd. It has the settings of a schedule, and writes to its upload location if it
 * has one, else to its directory.
 */
public record BackupAgentService(SnapshotSchedule settings) {

    /** The destination, as an operator types it. */
    public String destination(String member) {
        return uploads() ? ownDestination() : member + ":" + ownDestination();
    }

    private String ownDestination() {
        return uploads()
                ? "rclone:" + settings.upload().location()
                : settings.directory().toString();
    }

    private boolean uploads() {
        return !settings.upload().location().isEmpty();
    }

    List<RenderedFile> files(BackupAgentLayout layout) {
        List<RenderedFile> files = new ArrayList<>();
        files.add(new RenderedFile(layout.script(), script(layout), FileAccess.PRIVATE));
        files.add(new RenderedFile(
                layout.destination(), destination(layout.member().name()) + "\n", FileAccess.PRIVATE));
        login(1).ifPresent(password ->
                files.add(new RenderedFile(layout.password(), password + "\n", FileAccess.PRIVATE)));
        settings.logins()
                .rclone()
                .ifPresent(text -> files.add(new RenderedFile(layout.rcloneConfiguration(), text, FileAccess.PRIVATE)));
        files.add(new RenderedFile(layout.serviceFile(), service(layout), FileAccess.PUBLIC));
        return files;
    }

    /** @param part 0 for the user, 1 for the password */
    private Optional<String> login(int part) {
        return settings.logins().etcd().map(login -> login.split(":", 2)[part]);
    }

    /** Without {@code QUORATE_CLASSES}, the first start might keep a member's host busy making a class cache. */
    private String script(BackupAgentLayout layout) {
        List<String> words =
                new ArrayList<>(List.of("env", "QUORATE_HOME=" + layout.state(), "QUORATE_CLASSES=-Xshare:auto"));
        settings.logins().rclone().ifPresent(_ -> words.add("RCLONE_CONFIG=" + layout.rcloneConfiguration()));
        words.addAll(List.of(
                layout.program().resolve("bin/quorate").toString(),
                "snapshot",
                "follow",
                ownDestination(),
                "--name=" + layout.member().spec().name(),
                "--every=" + DurationText.text(settings.every()),
                "--keep=" + settings.keep(),
                "--within=" + settings.within().toSeconds() + "s"));
        if (settings.compress()) {
            words.add("--compress");
        }
        words.addAll(connection(layout.member()));
        login(0).ifPresent(user -> words.addAll(List.of("--user=" + user, "--password-file=" + layout.password())));
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" \\\n    ", "exec ", "\n"));
    }

    /** All members, so that it goes on while its own is down. Without a CA, the host can verify only its own. */
    static List<String> connection(NodeLayout layout) {
        ClusterSpec spec = layout.spec();
        List<String> flags = new ArrayList<>(new ClusterCertificates(spec).etcdctlFlags(layout.member()));
        if (spec.tls().clients() != TlsMode.SERVER_ONLY) {
            flags.set(
                    0,
                    spec.members().stream()
                            .map(new MemberUrls(spec)::forClients)
                            .collect(Collectors.joining(",", "--endpoints=", "")));
        }
        return flags;
    }

    /** It must not depend on the unit of etcd, which a restart of the member would stop it with. */
    private String service(BackupAgentLayout layout) {
        String directory = settings.directory()
                .toString()
                .replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("%", "%%");
        return """
                [Unit]
                Description=Save every change of etcd
                Wants=network-online.target
                After=network-online.target
                %sStartLimitIntervalSec=0

                [Service]
                User=root
                ExecStart=/bin/sh %s
                Restart=always
                RestartSec=3
                UMask=0077
                NoNewPrivileges=yes

                [Install]
                WantedBy=multi-user.target
                """.formatted(uploads() ? "" : "RequiresMountsFor=\"" + directory + "\"\n", layout.script());
    }
}
