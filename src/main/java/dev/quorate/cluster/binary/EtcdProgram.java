package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out whether a program is etcd, and which version. */
public final class EtcdProgram {

    private static final Pattern VERSION = Pattern.compile("(?m)^etcd Version: (\\S+)");

    private EtcdProgram() {}

    /** The version of the etcd at {@code path}; empty if there is no etcd that runs. */
    public static Optional<EtcdVersion> versionAt(Host host, Path path) throws InterruptedException {
        return host.files().exists(path) ? versionOfPresent(host, path) : Optional.empty();
    }

    /** Like {@link #versionAt}, for a file that has just been seen. */
    public static Optional<EtcdVersion> versionOfPresent(Host host, Path path) throws InterruptedException {
        CommandResult result = host.run(ShellCommand.reads(path.toString(), "--version"));
        if (!result.succeeded() && host.facts().releaseArchitecture().equals("arm64")) {
            // etcd 3.4 exits there without this variable, even for --version.
            result = host.run(ShellCommand.reads("env", "ETCD_UNSUPPORTED_ARCH=arm64", path, "--version"));
        }
        Matcher version = VERSION.matcher(result.text());
        return version.find() ? EtcdVersion.parse(version.group(1)) : Optional.empty();
    }
}
