package dev.quorate.cluster.hosts;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.file.PlainYaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a k3s or RKE2 server that matter for etcd, from its unit, its configuration files and its variables.
 *
 * @param command the words that start the server, without those that join a cluster or have a secret
 * @param active whether its unit runs, or is about to
 * @param values by the name of the flag; never the token
 * @param serverSetIn the places that have the setting {@code server}
 * @param byRancher whether Rancher has provisioned the node
 */
public record RancherSettings(
        ServiceSpec service,
        List<String> command,
        boolean active,
        Map<String, String> values,
        List<String> serverSetIn,
        boolean hasToken,
        boolean byRancher) {

    private static final Map<String, String> SHORT_FLAGS =
            Map.of("-s", "server", "-t", "token", "-d", "data-dir", "-c", "config");
    private static final Map<String, String> VARIABLES = Map.of(
            "URL",
            "server",
            "TOKEN",
            "token",
            "TOKEN_FILE",
            "token-file",
            "DATA_DIR",
            "data-dir",
            "CONFIG_FILE",
            "config",
            "DATASTORE_ENDPOINT",
            "datastore-endpoint");
    private static final Set<String> KEPT = Set.of("server", "data-dir", "etcd-snapshot-dir", "disable-etcd");
    private static final Pattern OMITTED = Pattern.compile("server|cluster-init|.*(token|s3|auth$|datastore).*");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^\\s*(?:K3S|RKE2)_(\\w+)=['\"]?([^'\"\\r\\n]*)");

    /** The settings of one place, by the names of their flags. */
    private record Source(String place, Map<String, String> values) {}

    /** One for each of the two systems whose server unit {@code host} has. */
    static List<RancherSettings> on(Host host) throws InterruptedException {
        String shown = host.run(ShellCommand.reads(
                        "systemctl",
                        "show",
                        "--property=Id,LoadState,ActiveState",
                        ServiceSpec.K3S.unit(),
                        ServiceSpec.RKE2.unit()))
                .text();
        List<RancherSettings> found = new ArrayList<>();
        for (String block : shown.split("\n\n", -1)) {
            Map<String, String> facts = ServiceStatus.facts(block.lines());
            for (ServiceSpec service : List.of(ServiceSpec.K3S, ServiceSpec.RKE2)) {
                if (service.unit().equals(facts.get("Id")) && "loaded".equals(facts.get("LoadState"))) {
                    found.add(read(
                            host, service, facts.getOrDefault("ActiveState", "").startsWith("activ")));
                }
            }
        }
        return found;
    }

    private static RancherSettings read(Host host, ServiceSpec service, boolean active) throws InterruptedException {
        UnitFile unit =
                UnitFile.parse(host.output(ShellCommand.reads("systemctl", "cat", "--no-pager", service.unit())));
        String inUnit = "the unit " + service.unit();
        List<Source> sources = environment(host, service, unit, inUnit);
        Map<String, String> flags = new LinkedHashMap<>();
        List<String> command = command(unit.start(), flags);
        Path main = Path.of(flags.getOrDefault(
                "config",
                merged(sources).getOrDefault("config", mainFile(service).toString())));
        List<Path> files = files(host, main);
        for (Path file : files) {
            String text = host.files().presentText(file).orElse("");
            sources.add(new Source(
                    file.toString(),
                    PlainYaml.value(host.name() + ":" + file, text).textFields()));
        }
        sources.add(new Source(inUnit, flags));
        Map<String, String> all = merged(sources);
        boolean hasToken = all.containsKey("token") || all.containsKey("token-file");
        if (all.containsKey("datastore-endpoint")) {
            all.put("disable-etcd", "true");
        }
        all.keySet().retainAll(KEPT);
        all.put("config", main.toString());
        return new RancherSettings(
                service,
                command,
                active,
                all,
                sources.stream()
                        .filter(source ->
                                !source.values().getOrDefault("server", "").isEmpty())
                        .map(Source::place)
                        .distinct()
                        .toList(),
                hasToken,
                files.stream().anyMatch(file -> file.endsWith("50-rancher.yaml")));
    }

    private static List<Source> environment(Host host, ServiceSpec service, UnitFile unit, String inUnit)
            throws InterruptedException {
        List<Source> sources = new ArrayList<>();
        sources.add(variables(
                inUnit,
                unit.environment().entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"))));
        for (Path written : unit.environmentFiles()) {
            Path file = Path.of(written.toString().replace("%N", service.name()));
            sources.add(
                    variables(file.toString(), host.files().presentText(file).orElse("")));
        }
        return sources;
    }

    private static Path mainFile(ServiceSpec service) {
        return Path.of("/etc/rancher", service.system(), "config.yaml");
    }

    /** {@code main} and its drop-ins, of which a later one overrides an earlier one. */
    private static List<Path> files(Host host, Path main) throws InterruptedException {
        Path more = Path.of(main + ".d");
        List<String> names = host.files().exists(more) ? host.files().list(more) : List.of();
        return Stream.concat(
                        Stream.of(main),
                        names.stream()
                                .filter(name -> name.matches(".*\\.ya?ml"))
                                .sorted()
                                .map(more::resolve))
                .toList();
    }

    private static Source variables(String place, String text) {
        Map<String, String> values = new HashMap<>();
        ASSIGNMENT
                .matcher(text)
                .results()
                .filter(found -> VARIABLES.containsKey(found.group(1)))
                .forEach(found -> values.put(VARIABLES.getOrDefault(found.group(1), ""), found.group(2)));
        return new Source(place, values);
    }

    private static Map<String, String> merged(List<Source> sources) {
        Map<String, String> all = new HashMap<>();
        sources.forEach(source -> all.putAll(source.values()));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** @param flags receives the value of each flag */
    private static List<String> command(List<String> start, Map<String, String> flags) {
        List<String> kept = new ArrayList<>();
        String flag = "";
        for (String word : start) {
            if (word.startsWith("-")) {
                String[] parts = word.split("=", 2);
                flag = SHORT_FLAGS.getOrDefault(parts[0], parts[0].replaceFirst("^-+", ""));
                flags.put(flag, parts.length > 1 ? parts[1] : "true");
            } else if (!flag.isEmpty()) {
                flags.put(flag, word);
            }
            if (!OMITTED.matcher(flag).matches()) {
                kept.add(word);
            }
        }
        return kept;
    }

    /** The directory that has the database, the certificates and the token of the server. */
    public Path directory() {
        return Path.of(values.getOrDefault("data-dir", "/var/lib/rancher/" + service.system()), "server");
    }

    public Path dataDirectory() {
        return directory().resolve("db/etcd");
    }

    Path snapshots() {
        return directory().resolve(values.getOrDefault("etcd-snapshot-dir", "db/snapshots"));
    }

    boolean usesOwnEtcd() {
        return !"true".equals(values.get("disable-etcd"));
    }

    /** The host of the URL at which it joins a cluster when it has no data. */
    public Optional<String> joinsAt() {
        return Optional.ofNullable(values.get("server")).map(url -> new Endpoint(url).host());
    }

    /** The file to which a setting is added. */
    public String file() {
        return values.getOrDefault("config", "");
    }

    /** The line for a shell that makes this server the only member, with the data of {@code snapshot}. */
    public String reset(Path snapshot) {
        List<String> words = new ArrayList<>(command);
        // A shell does not have the variables of the unit.
        if (values.containsKey("data-dir") && words.stream().noneMatch(word -> word.matches("(-d|--data-dir)(=.*)?"))) {
            words.add("--data-dir=" + values.get("data-dir"));
        }
        words.addAll(List.of("--cluster-reset", "--cluster-reset-restore-path=" + snapshot, "--etcd-s3=false"));
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
    }
}
