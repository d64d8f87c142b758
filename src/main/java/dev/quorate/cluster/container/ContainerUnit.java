package dev.quorate.cluster.container;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.container.ContainerDefinition.Mount;
import dev.quorate.cluster.container.ContainerDefinition.Network;
import dev.quorate.cluster.container.ContainerDefinition.Traits;
import dev.quorate.cluster.container.ContainerInspector.Items;
import dev.quorate.model.nodeconfig.ContainerRun;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A unit that creates a container at each start. While it is stopped, only its {@code run} command describes the container. */
record ContainerUnit(Host host, String unit) {

    private static final String IMAGE = """
            {{range .Config.Entrypoint}}{{printf "entry=%s\\x00" .}}{{end}}{{range .Config.Cmd}}{{printf "word=%s\\x00" .}}{{end}}\
            {{range .Config.Env}}{{printf "variable=%s\\x00" .}}{{end}}\
            {{printf "user=%s\\x00directory=%s\\x00" .Config.User .Config.WorkingDir}}""";

    /** Empty unless the unit itself runs a named container, of an image that the host has. */
    Optional<ContainerDefinition> definition() throws InterruptedException {
        String text = output("systemctl", "cat", "--no-pager", "--", unit).orElse("");
        Optional<String> hostName =
                UnitName.asksHost(text) ? output("uname", "-n").map(String::strip) : Optional.empty();
        String filled = new UnitName(unit.replaceFirst("\\.service$", ""), hostName).fill(text);
        Optional<ContainerRun> run = ContainerRun.of(UnitFile.parse(filled), path -> MemberContainer.text(host, path))
                .filter(found -> found.last("--name").isPresent());
        if (run.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> image = output(
                run.get().engine(),
                "image",
                "inspect",
                "--format",
                IMAGE,
                "--",
                run.get().image());
        return image.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        definition(run.get(), new Items(List.of(image.get().split("\0")))));
    }

    private ContainerDefinition definition(ContainerRun run, Items image) throws InterruptedException {
        Optional<String> entry = run.last("--entrypoint");
        List<String> command = new ArrayList<>(entry.map(List::of).orElse(image.all("entry")));
        command.addAll(run.command().isEmpty() && entry.isEmpty() ? image.all("word") : run.command());
        Map<String, String> variables = ContainerInspector.variables(image.all("variable"));
        variables.putAll(run.variables());
        List<String> options = new ArrayList<>();
        run.all("--add-host").forEach(line -> options.add("--add-host=" + line));
        run.last("--hostname", "-h").ifPresent(name -> options.add("--hostname=" + name));
        return new ContainerDefinition(
                new ContainerName(run.engine(), run.last("--name").orElseThrow(), Optional.of(unit)),
                run.image(),
                run.image(),
                command,
                variables,
                mounts(run),
                networks(run),
                run.all("--publish", "-p"),
                options,
                new Traits(
                        run.last("--user", "-u").orElse(image.one("user")),
                        Path.of("/").resolve(run.last("--workdir", "-w").orElse(image.one("directory"))),
                        Optional.empty(),
                        "",
                        true));
    }

    private static List<Network> networks(ContainerRun run) {
        List<String> names = run.last("--pod", "--pod-id-file")
                .map(pod -> List.of("pod:" + pod))
                .orElse(run.all("--network", "--net"));
        if (names.contains("host")) {
            return List.of();
        }
        return (names.isEmpty() ? List.of("bridge") : names)
                .stream()
                        .map(name -> new Network(
                                name,
                                run.all("--network-alias"),
                                run.last("--ip").orElse("")))
                        .toList();
    }

    private List<Mount> mounts(ContainerRun run) throws InterruptedException {
        List<Mount> mounts = new ArrayList<>();
        for (String volume : run.all("--volume", "-v")) {
            String[] parts = volume.split(":", 3);
            if (parts.length > 1) {
                boolean readOnly =
                        parts.length > 2 && List.of(parts[2].split(",")).contains("ro");
                mount(run, parts[0], parts[1], !readOnly).ifPresent(mounts::add);
            }
        }
        for (String mount : run.all("--mount")) {
            Items fields = new Items(List.of(mount.replaceAll("\\b(source)=", "src=")
                    .replaceAll("\\b(destination|target)=", "dst=")
                    .split(",")));
            if (!fields.one("src").isEmpty()) {
                mount(run, fields.one("src"), fields.one("dst"), !mount.matches(".*,(ro|readonly)(=true)?(,.*)?"))
                        .ifPresent(mounts::add);
            }
        }
        return mounts;
    }

    /** Empty for a named volume that does not exist. */
    private Optional<Mount> mount(ContainerRun run, String volume, String target, boolean writable)
            throws InterruptedException {
        Optional<String> source = volume.startsWith("/")
                ? Optional.of(volume)
                : output(run.engine(), "volume", "inspect", "--format", "{{.Mountpoint}}", "--", volume);
        return source.map(path -> new Mount(Path.of(path.strip()), Path.of(target), volume, writable));
    }

    private Optional<String> output(String program, Object... arguments) throws InterruptedException {
        CommandResult result = host.run(ShellCommand.reads(program, arguments));
        return result.succeeded() ? Optional.of(result.text()) : Optional.empty();
    }
}
