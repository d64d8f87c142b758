package dev.quorate.cluster.container;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.container.ContainerDefinition.Mount;
import dev.quorate.cluster.container.ContainerInspector.Items;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Finds where a host has the files of named volumes. An engine mounts a volume with a {@code device}, or one of a plug-in, only while
 * a container uses it. The mount point of such a volume is empty while the member is stopped, and whatever is put there is hidden at
 * the next start.
 */
record ContainerVolumes(Host host, String engine) {
    private static final String TEMPLATE = """
        {{printf "path=%s\\x00driver=%s\\x00" .Mountpoint .Driver}}\
        {{range $key, $value := .Options}}{{printf "option %s=%s\\x00" $key $value}}{{end}}""";

    /** {@code mounts} with the directories that have their files at all times. A volume that does not exist is left out. */
    List<Mount> locate(List<Mount> mounts) throws InterruptedException {
        List<Mount> located = new ArrayList<>();
        for (Mount mount : mounts) {
            if (!mount.isNamed()) {
                located.add(mount);
                continue;
            }
            CommandResult result = host.run(
                    ShellCommand.reads(engine, "volume", "inspect", "--format", TEMPLATE, "--", mount.volume()));
            if (result.succeeded()
                    || !result.errorText().toLowerCase(Locale.ROOT).contains("no such volume")) {
                located.add(
                        locate(mount, new Items(List.of(result.orThrow().text().split("\0")))));
            }
        }
        return located;
    }

    private static Mount locate(Mount mount, Items volume) {
        boolean local = volume.one("driver").equals("local");
        String device = volume.one("option device");
        boolean bound =
                local && device.startsWith("/") && volume.one("option o").matches("(.*,)?r?bind(,.*)?");
        boolean plain = local && device.isEmpty() && volume.one("option type").isEmpty();
        Path source = Path.of("/").resolve(bound ? device : volume.one("path"));
        return new Mount(source, mount.target(), mount.volume(), mount.writable(), mount.relabel(), !bound && !plain);
    }
}
