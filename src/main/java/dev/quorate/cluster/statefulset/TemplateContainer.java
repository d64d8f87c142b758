package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A container of a StatefulSet's template, as the kubelet starts it in the pod {@code pod}. */
record TemplateContainer(PlainValue statefulSet, PlainValue container, String pod, KubeData data) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^()]*)\\)");
    private static final String ANY_ADDRESS = "0.0.0.0";
    private static final Pattern METADATA = Pattern.compile("metadata\\.(labels|annotations)\\['(.*)']");

    /** Whether a variable can be a setting of etcd. Other variables are not read from their Secrets. */
    static boolean isSetting(String variable) {
        return variable.startsWith("ETCD_") && !variable.contains("PASSWORD");
    }

    /** With etcd's defaults for the name, the URLs and the data directory. */
    NodeSettings settings() {
        Map<String, String> variables = variables(TemplateContainer::isSetting);
        List<String> command = command(variables);
        variables.putIfAbsent("HOSTNAME", pod);
        Optional<BitnamiImage> bitnami = bitnami();
        if (bitnami.filter(BitnamiImage::runsSetup).isPresent()) {
            BitnamiImage image = new BitnamiImage(words(variables), variables);
            command = image.etcdCommand();
            variables = image.etcdVariables(file(BitnamiImage.CONFIGURATION).isPresent());
        }
        NodeSettings found = new ConfigurationReader(this::file)
                .started(command, variables, ProcessManager.KUBELET)
                .settings();
        Map<Setting, String> values = new LinkedHashMap<>(found.values());
        values.values().removeIf(String::isEmpty);
        values.putIfAbsent(Setting.NAME, "default");
        values.putIfAbsent(Setting.LISTEN_CLIENT_URLS, "http://localhost:2379");
        values.putIfAbsent(Setting.ADVERTISE_CLIENT_URLS, "http://localhost:2379");
        values.putIfAbsent(Setting.LISTEN_PEER_URLS, "http://localhost:2380");
        values.putIfAbsent(Setting.INITIAL_ADVERTISE_PEER_URLS, "http://localhost:2380");
        return new NodeSettings(values).resolvedIn(Path.of("/", container.text("workingDir")));
    }

    /** Reads no key of a Secret: that a variable exists is enough to recognize the image. */
    Optional<BitnamiImage> bitnami() {
        Map<String, String> variables = variables(_ -> false);
        List<String> words = words(variables);
        container.get("env").items().forEach(variable -> variables.putIfAbsent(variable.text("name"), ""));
        return BitnamiImage.of(words, variables);
    }

    private List<String> words(Map<String, String> variables) {
        return Stream.of("command", "args")
                .flatMap(field -> container.get(field).texts().stream())
                .map(word -> expand(word, variables))
                .toList();
    }

    /** Without a {@code command}, flags are for the entry point of the image, which is taken to be etcd. A mounted script is read. */
    private List<String> command(Map<String, String> variables) {
        List<String> words = words(variables);
        if (words.isEmpty() || words.getFirst().startsWith("-")) {
            return Stream.concat(Stream.of("etcd"), words.stream()).toList();
        }
        String program =
                words.size() > 1 && words.getFirst().matches("(.*/)?(ba|a|da)?sh") ? words.get(1) : words.getFirst();
        Optional<String> script = program.matches("/[^\\x00]*") ? file(Path.of(program)) : Optional.empty();
        return script.map(text -> List.of("sh", "-c", text)).orElse(words);
    }

    /** @param fromSecrets the variables whose {@code secretKeyRef} is read; the other such variables are omitted */
    Map<String, String> variables(Predicate<String> fromSecrets) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (PlainValue source : container.get("envFrom").items()) {
            Map<String, String> values = source.has("secretRef")
                    ? data.secret(source.get("secretRef").text("name"))
                    : data.configMap(source.get("configMapRef").text("name"));
            values.forEach((key, value) -> variables.put(source.text("prefix") + key, value));
        }
        for (PlainValue variable : container.get("env").items()) {
            String name = variable.text("name");
            PlainValue source = variable.get("valueFrom");
            if (!source.exists()) {
                variables.put(name, expand(variable.text("value"), variables));
            } else if (!source.has("secretKeyRef") || fromSecrets.test(name)) {
                value(source).ifPresent(value -> variables.put(name, value));
            }
        }
        return variables;
    }

    private Optional<String> value(PlainValue source) {
        PlainValue secret = source.get("secretKeyRef");
        PlainValue configMap = source.get("configMapKeyRef");
        if (secret.exists()) {
            return Optional.ofNullable(data.secret(secret.text("name")).get(secret.text("key")));
        }
        if (configMap.exists()) {
            return Optional.ofNullable(data.configMap(configMap.text("name")).get(configMap.text("key")));
        }
        return field(source.get("fieldRef").text("fieldPath"));
    }

    /** A pod gets another IP address each time it is created, so that field is given as "any address". */
    private Optional<String> field(String path) {
        return switch (path) {
            case "metadata.name", "metadata.labels['statefulset.kubernetes.io/pod-name']" -> Optional.of(pod);
            case "metadata.namespace" -> Optional.of(statefulSet.get("metadata").text("namespace"));
            case "metadata.labels['apps.kubernetes.io/pod-index']" ->
                Optional.of(pod.substring(pod.lastIndexOf('-') + 1));
            case "status.podIP", "status.podIPs" -> Optional.of(ANY_ADDRESS);
            default ->
                Optional.of(METADATA.matcher(path))
                        .filter(Matcher::matches)
                        .map(found ->
                                template().get("metadata").get(found.group(1)).text(found.group(2)));
        };
    }

    /** {@code expression} with the container's variables. The address of a pod is not known in advance. */
    String expanded(String expression) {
        Map<String, String> variables = variables(name -> expression.contains("$(" + name + ")"));
        variables.values().removeIf(ANY_ADDRESS::equals);
        return expand(expression, variables);
    }

    /** The part of its volume that {@code mount} shows; empty for the whole volume. */
    String subPath(PlainValue mount) {
        return mount.has("subPathExpr") ? expanded(mount.text("subPathExpr")) : mount.text("subPath");
    }

    /** As in Kubernetes, {@code $$} is one dollar sign, and a reference to an unknown variable is kept. */
    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : variables.getOrDefault(found.group(1), found.group())));
    }

    /** The text of a file of the container; empty unless it comes from a ConfigMap or a Secret. */
    Optional<String> file(Path path) {
        return container.get("volumeMounts").items().stream()
                .filter(mount -> path.startsWith(mount.text("mountPath")))
                .max(Comparator.comparingInt(mount -> mount.text("mountPath").length()))
                .flatMap(mount -> {
                    String inVolume = Path.of(subPath(mount))
                            .resolve(Path.of(mount.text("mountPath")).relativize(path))
                            .toString();
                    return sources(mount.text("name")).stream()
                            .flatMap(source -> file(source, inVolume).stream())
                            .findFirst();
                });
    }

    private List<PlainValue> sources(String volumeName) {
        return template().get("spec").get("volumes").items().stream()
                .filter(volume -> volume.text("name").equals(volumeName))
                .flatMap(volume -> (volume.has("projected")
                                ? volume.get("projected").get("sources").items()
                                : List.of(volume))
                        .stream())
                .filter(source -> source.has("secret") || source.has("configMap"))
                .toList();
    }

    private Optional<String> file(PlainValue source, String path) {
        PlainValue reference = source.get(source.has("secret") ? "secret" : "configMap");
        String name = reference.text(reference.has("secretName") ? "secretName" : "name");
        List<PlainValue> items = reference.get("items").items();
        Optional<String> key = items.isEmpty()
                ? Optional.of(path)
                : items.stream()
                        .filter(item -> item.text("path").equals(path))
                        .map(item -> item.text("key"))
                        .findFirst();
        return key.map(found -> (source.has("secret") ? data.secret(name) : data.configMap(name)).get(found));
    }

    private PlainValue template() {
        return statefulSet.get("spec").get("template");
    }
}
