package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out whether a program is etcd, and which version. */
public final class EtcdProgram {

    private static final Pattern VERSION = Pattern.compile("(?m)^etcd Version: (\\S+)");
    private static final Pattern TOOL_VERSION = Pattern.compile("(?m)^etcd[cu]tl version: (\\S+)");

    private EtcdProgram() {}

    /** The version of the etcd at {@code path}; empty if there is no etcd that runs. */
    public static Optional<EtcdVersion> versionAt(Host host, Path path) throws InterruptedException {
        host.survey(List.of(() -> host.files().exists(path), () -> versionOfPresent(host, path)));
        return host.files().exists(path) ? versionOfPresent(host, path) : Optional.empty();
    }

    /** Like {@link #versionAt}, for a file that has just been seen. */
    public static Optional<EtcdVersion> versionOfPresent(Host host, Path path) throws InterruptedException {
        CommandResult result = host.run(ShellCommand.reads(path.toString(), "--version"));
        if (!result.succeeded() && host.facts().releaseArchitecture().equals("arm64")) {
            // etcd 3.4 exits there without this variable, even for --version.
            result = host.run(ShellCommand.reads("env", "ETCD_UNSUPPORTED_ARCH=arm64", path, "--version"));
        }
        return parse(VERSION.matcher(result.text()));
    }

    /** The version of the etcdctl or etcdutl at {@code path}; empty if it does not run. */
    public static Optional<EtcdVersion> versionOfTool(Host host, Path path) throws InterruptedException {
        return parse(TOOL_VERSION.matcher(host.run(ShellCommand.reads("env", "ETCDCTL_API=3", path, "version"))
                .text()));
    }

    private static Optional<EtcdVersion> parse(Matcher version) {
        return version.find() ? EtcdVersion.parse(version.group(1)) : Optional.empty();
    }
}
