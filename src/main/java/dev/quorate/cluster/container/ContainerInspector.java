package dev.quorate.cluster.container;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.container.ContainerDefinition.Mount;
import dev.quorate.cluster.container.ContainerDefinition.Network;
import dev.quorate.cluster.container.ContainerDefinition.Traits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the definition of a container from its engine. */
public record ContainerInspector(Host host) {

    /** Prints {@code KEY=VALUE} items that end with a NUL, with only the fields that both engines have. */
    private static final String TEMPLATE = """
            {{printf "image=%s\\x00id=%s\\x00word=%s\\x00" .Config.Image .Image .Path}}\
            {{range .Args}}{{printf "word=%s\\x00" .}}{{end}}\
            {{range .Config.Env}}{{printf "variable=%s\\x00" .}}{{end}}\
            {{range .Mounts}}{{if .Source}}{{printf "mount=%s\\n%s\\n%v\\n%s\\n%s\\x00" .Source .Destination .RW .Name .Mode}}{{end}}{{end}}\
            {{range $name, $network := .NetworkSettings.Networks}}{{printf "network=%s\\n" $name}}\
            {{with $network.IPAMConfig}}{{json .}}{{end}}{{range $network.Aliases}}{{printf "\\n%s" .}}{{end}}{{printf "\\x00"}}{{end}}\
            {{range $port, $bindings := .HostConfig.PortBindings}}{{range $bindings}}{{printf "port=%s\\n%s\\x00" $port (json .)}}{{end}}{{end}}\
            {{range .HostConfig.ExtraHosts}}{{printf "host=%s\\x00" .}}{{end}}\
            {{range .HostConfig.SecurityOpt}}{{printf "security=%s\\x00" .}}{{end}}\
            {{printf "privileged=%v\\x00userns=%s\\x00" .HostConfig.Privileged .HostConfig.UsernsMode}}\
            {{range $key, $value := .Config.Labels}}{{printf "label %s=%s\\x00" $key $value}}{{end}}\
            {{printf "mode=%s\\x00user=%s\\x00directory=%s\\x00" .HostConfig.NetworkMode .Config.User .Config.WorkingDir}}\
            {{printf "hostname=%s\\x00remove=%v\\x00storage=%s\\x00" .Config.Hostname .HostConfig.AutoRemove (json .GraphDriver)}}""";

    /** Podman reports a fixed address only in the command that created the container. */
    private static final String OF_PODMAN = "{{range .Config.CreateCommand}}{{printf \"created=%s\\x00\" .}}{{end}}";

    /** With {@code userns-remap}, Docker names its directory after the IDs on the host that stand for root. */
    private static final Pattern REMAPPED = Pattern.compile("name=userns.*/(\\d{1,10})\\.(\\d{1,10})$");

    private static final String ADDRESSES =
            "{{.State.Running}} {{.HostConfig.NetworkMode}}{{range .NetworkSettings.Networks}} {{.IPAddress}}{{end}}";

    /** Empty if the container does not exist, and no unit says how it is made. */
    public Optional<ContainerDefinition> definition(ContainerName id) throws InterruptedException {
        Optional<String> text =
                new Containers(host).inspect(id, id.engine().equals("podman") ? TEMPLATE + OF_PODMAN : TEMPLATE);
        if (text.isPresent()) {
            ContainerDefinition found = parse(id, text.get());
            return Optional.of(found.withMounts(new ContainerVolumes(host, id.engine()).locate(found.mounts())));
        }
        return id.unit().isEmpty()
                ? Optional.empty()
                : new ContainerUnit(host, id.unit().get())
                        .definition()
                        .filter(found -> found.id().equals(id));
    }

    /** The address at which the host reaches the container now; empty unless it runs. */
    public Optional<String> address(ContainerName id) throws InterruptedException {
        List<String> words = List.of(new Containers(host)
                .inspect(id, ADDRESSES)
                .orElse("false")
                .strip()
                .split(" +"));
        if (!words.getFirst().equals("true")) {
            return Optional.empty();
        }
        // For the network of the host, Docker 29 prints "invalid IP" where earlier versions print nothing.
        // Between two starts, a container counts as running and has no address. Loopback could then lead to another
        // member.
        boolean hasOwnNetwork = !words.get(1).matches("host|container:.*");
        return words.stream()
                .skip(2)
                .filter(word -> word.matches("[0-9a-f]*[.:][0-9a-f.:]+"))
                .findFirst()
                .or(() -> hasOwnNetwork ? Optional.empty() : Optional.of("127.0.0.1"));
    }

    /** What must be added to the IDs of a user and a group in the container to get those on the host. */
    public record IdOffset(long user, long group) {}

    public IdOffset idOffset(ContainerDefinition container) throws InterruptedException {
        if (!container.id().engine().equals("docker") || container.options().contains("--userns=host")) {
            return new IdOffset(0, 0);
        }
        Matcher remapped = REMAPPED.matcher(
                host.run(ShellCommand.reads("docker", "info", "--format", "{{.SecurityOptions}} {{.DockerRootDir}}"))
                        .text()
                        .strip());
        return remapped.find()
                ? new IdOffset(Long.parseLong(remapped.group(1)), Long.parseLong(remapped.group(2)))
                : new IdOffset(0, 0);
    }

    static ContainerDefinition parse(ContainerName id, String text) {
        Items items = new Items(List.of(text.split("\0")));
        String mode = items.one("mode");
        List<String> options = new ArrayList<>();
        items.all("host").forEach(entry -> options.add("--add-host=" + entry));
        if (!mode.equals("host") && !items.one("hostname").isEmpty()) {
            options.add("--hostname=" + items.one("hostname"));
        }
        options.addAll(securityOptions(items));
        return new ContainerDefinition(
                id,
                items.one("image"),
                items.one("id"),
                items.all("word"),
                variables(items.all("variable")),
                items.all("mount").stream().map(ContainerInspector::mount).toList(),
                networks(mode, items),
                items.all("port").stream().map(ContainerInspector::port).toList(),
                options,
                new Traits(
                        items.one("user"),
                        Path.of("/").resolve(items.one("directory")),
                        field(items.one("storage"), "UpperDir").map(Path::of),
                        items.one("label com.docker.compose.project"),
                        items.one("remove").equals("true")
                                || !items.one("label PODMAN_SYSTEMD_UNIT").isEmpty()
                                        && items.one("label com.docker.compose.project")
                                                .isEmpty(),
                        !items.one("label com.docker.swarm.service.id").isEmpty()));
    }

    /** Docker reports the content of a seccomp profile, whereas its option takes a file. etcd also runs with the default profile. */
    private static List<String> securityOptions(Items items) {
        List<String> options = new ArrayList<>();
        items.all("security").stream()
                .filter(option -> !option.matches("(?s)seccomp[=:]\\s*\\{.*"))
                .forEach(option -> options.add("--security-opt=" + option));
        if (items.one("privileged").equals("true")) {
            options.add("--privileged");
        }
        if (!items.one("userns").isEmpty()) {
            options.add("--userns=" + items.one("userns"));
        }
        return options;
    }

    /** @param entries in the form {@code NAME=VALUE} */
    static Map<String, String> variables(List<String> entries) {
        return new LinkedHashMap<>(ServiceStatus.facts(entries.stream()));
    }

    private static Mount mount(String item) {
        String[] parts = item.split("\n", 5);
        return Mount.of(
                parts[3].isEmpty() ? parts[0] : parts[3],
                Path.of(parts[0]),
                Path.of(parts[1]),
                parts[2].equals("true"),
                parts[4]);
    }

    private static List<Network> networks(String mode, Items items) {
        if (mode.equals("host")) {
            return List.of();
        }
        if (items.all("network").isEmpty() || mode.contains(":")) {
            return List.of(new Network(mode, List.of(), ""));
        }
        return items.all("network").stream()
                .map(item -> List.of(item.split("\n", -1)))
                .map(lines -> new Network(
                        lines.getFirst(),
                        lines.subList(2, lines.size()),
                        field(lines.get(1), "IPv4Address")
                                .or(() -> fixedAddress(items.all("created"), lines.getFirst()))
                                .orElse("")))
                .toList();
    }

    /** From {@code --ip ADDRESS}, which Podman accepts only with one network, or from {@code --network NAME:ip=ADDRESS}. */
    static Optional<String> fixedAddress(List<String> command, String network) {
        return Pattern.compile("(?: --ip[= ]| --net(?:work)?[= ]" + Pattern.quote(network) + ":(?:\\S*,)?ip=)([\\d.]+)")
                .matcher(String.join(" ", command))
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    private static String port(String item) {
        String address = field(item, "HostIp")
                .map(ip -> (ip.contains(":") ? "[" + ip + "]" : ip) + ":")
                .orElse("");
        return address + field(item, "HostPort").orElse("") + ":" + item.substring(0, item.indexOf('\n'));
    }

    private static Optional<String> field(String json, String name) {
        return Pattern.compile('"' + name + "\":\"([^\"]+)\"")
                .matcher(json)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** The output of {@link #TEMPLATE}, or of a template like it. */
    record Items(List<String> items) {

        List<String> all(String key) {
            return items.stream()
                    .filter(item -> item.startsWith(key + "="))
                    .map(item -> item.substring(key.length() + 1))
                    .toList();
        }

        String one(String key) {
            return all(key).stream().findFirst().orElse("");
        }
    }
}
