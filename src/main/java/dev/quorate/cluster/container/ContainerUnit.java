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
        run.all("--security-opt").forEach(option -> options.add("--security-opt=" + option));
        run.last("--userns").ifPresent(mode -> options.add("--userns=" + mode));
        run.last("--uidmap", "--subuidname").ifPresent(_ -> options.add("--userns=private"));
        run.last("--privileged").filter("true"::equals).ifPresent(_ -> options.add("--privileged"));
        return new ContainerDefinition(
                new ContainerName(run.engine(), run.last("--name").orElseThrow(), Optional.of(unit)),
                run.image(),
                run.image(),
                command,
                variables,
                new ContainerVolumes(host, run.engine()).locate(mounts(run)),
                networks(run),
                run.all("--publish", "-p"),
                options,
                new Traits(
                        run.last("--user", "-u").orElse(image.one("user")),
                        Path.of("/").resolve(run.last("--workdir", "-w").orElse(image.one("directory"))),
                        Optional.empty(),
                        "",
                        true,
                        false));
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
                                name.replaceFirst(":.*=.*", ""),
                                run.all("--network-alias"),
                                run.last("--ip")
                                        .or(() -> ContainerInspector.fixedAddress(
                                                List.of("", "--network", name), name.replaceFirst(":.*", "")))
                                        .orElse("")))
                        .toList();
    }

    /** The source of a named volume is not known yet. */
    private static List<Mount> mounts(ContainerRun run) {
        List<Mount> mounts = new ArrayList<>();
        for (String volume : run.all("--volume", "-v")) {
            String[] parts = volume.split(":", 3);
            if (parts.length > 1) {
                String modes = parts.length > 2 ? parts[2] : "";
                mounts.add(Mount.of(
                        parts[0],
                        Path.of(parts[0]),
                        Path.of(parts[1]),
                        !List.of(modes.split(",")).contains("ro"),
                        modes));
            }
        }
        for (String mount : run.all("--mount")) {
            Items fields = new Items(List.of(mount.replaceAll("\\b(source)=", "src=")
                    .replaceAll("\\b(destination|target)=", "dst=")
                    .split(",")));
            String source = fields.one("src");
            if (!source.isEmpty()) {
                mounts.add(Mount.of(
                        source,
                        Path.of(source),
                        Path.of(fields.one("dst")),
                        !mount.matches(".*,(ro|readonly)(=true)?(,.*)?"),
                        fields.one("relabel").replace("private", "Z").replace("shared", "z")));
            }
        }
        return mounts;
    }

    private Optional<String> output(String program, Object... arguments) throws InterruptedException {
        CommandResult result = host.run(ShellCommand.reads(program, arguments));
        return result.succeeded() ? Optional.of(result.text()) : Optional.empty();
    }
}
