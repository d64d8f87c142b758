package dev.quorate.model.spec.source;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.spec.source.ContainedMembers.Contained;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the services of a compose file that run etcd. */
record ComposeServices(ConfigurationReader reader) {

    /** {@code $$} is a dollar sign, and {@code ${NAME:-value}} a variable with a default value, which is used here. */
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\$)|\\$\\{\\w+:?-([^}]*)}");

    List<Contained> read(PlainValue services) {
        List<Contained> found = new ArrayList<>();
        services.fields().forEach((name, service) -> {
            Map<String, String> variables = variables(service);
            List<String> words = new ArrayList<>(words(service.get("entrypoint")));
            words.addAll(words(service.get("command")));
            List<String> command = Images.command(service.text("image"), words);
            boolean etcd = Images.startsEtcd(command)
                    || command.isEmpty() && variables.keySet().stream().anyMatch(each -> each.startsWith("ETCD_"));
            if (etcd) {
                found.add(Contained.of(
                        name, reader.started(command, variables, ProcessManager.DOCKER), ProcessManager.DOCKER));
            }
        });
        return found;
    }

    /** The words of a command. It is either a list or a line, which is split as a shell does. */
    private static List<String> words(PlainValue value) {
        return value.isText()
                ? ConfigurationReader.words(filled(value.text()))
                : value.texts().stream().map(ComposeServices::filled).toList();
    }

    private Map<String, String> variables(PlainValue service) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String file : envFiles(service.get("env_file"))) {
            variables.putAll(reader.composeVariables(file));
        }
        PlainValue environment = service.get("environment");
        for (String assignment : environment.texts()) {
            int equals = assignment.indexOf('=');
            if (equals > 0) {
                variables.put(assignment.substring(0, equals), filled(assignment.substring(equals + 1)));
            }
        }
        environment.textFields().forEach((name, text) -> variables.put(name, filled(text)));
        return variables;
    }

    /** The paths in {@code env_file}, which is a path, a list of paths, or a list of mappings with a {@code path}. */
    private static List<String> envFiles(PlainValue value) {
        List<PlainValue> files = value.isText() ? List.of(value) : value.items();
        return files.stream()
                .map(file -> file.isText() ? file.text() : file.text("path"))
                .filter(path -> !path.isEmpty())
                .toList();
    }

    private static String filled(String text) {
        return REFERENCE
                .matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(found.group(1) == null ? found.group(2) : found.group(1)));
    }
}
