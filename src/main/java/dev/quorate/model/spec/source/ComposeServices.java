package dev.quorate.model.spec.source;

import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.Keeper;
import dev.quorate.model.spec.source.ContainedMembers.Contained;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the services of a compose file that run etcd. */
final class ComposeServices {

    /** {@code $$} is a dollar sign, and {@code ${NAME:-value}} a variable with a default value, which is used here. */
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\$)|\\$\\{\\w+:?-([^}]*)}");

    private final ConfigurationReader reader;

    ComposeServices(ConfigurationReader reader) {
        this.reader = reader;
    }

    List<Contained> read(Map<?, ?> services) {
        List<Contained> found = new ArrayList<>();
        services.forEach((name, content) -> {
            Map<String, Object> service = PlainValues.mapping(content);
            Map<String, String> variables = variables(service);
            List<String> words = new ArrayList<>(words(PlainValues.field(service, "entrypoint")));
            words.addAll(words(PlainValues.field(service, "command")));
            List<String> command = Images.command(PlainValues.text(service, "image"), words);
            boolean etcd = Images.startsEtcd(command)
                    || command.isEmpty() && variables.keySet().stream().anyMatch(each -> each.startsWith("ETCD_"));
            if (etcd) {
                found.add(Contained.of(
                        name.toString(), reader.started(command, variables, Keeper.DOCKER), Keeper.DOCKER));
            }
        });
        return found;
    }

    /** The words of a command. It is either a list or a line, which is split as a shell does. */
    private static List<String> words(Object value) {
        return value instanceof String line
                ? ConfigurationReader.words(filled(line))
                : PlainValues.texts(value).stream().map(ComposeServices::filled).toList();
    }

    private Map<String, String> variables(Map<String, Object> service) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (Object file : envFiles(PlainValues.field(service, "env_file"))) {
            variables.putAll(reader.composeVariables(file.toString()));
        }
        Object environment = PlainValues.field(service, "environment");
        for (String assignment : PlainValues.texts(environment)) {
            int equals = assignment.indexOf('=');
            if (equals > 0) {
                variables.put(assignment.substring(0, equals), filled(assignment.substring(equals + 1)));
            }
        }
        PlainValues.mapping(environment).forEach((name, value) -> {
            if (value instanceof String text) {
                variables.put(name, filled(text));
            }
        });
        return variables;
    }

    /** The paths in {@code env_file}, which is a path, a list of paths, or a list of mappings with a {@code path}. */
    private static List<String> envFiles(Object value) {
        List<String> files = new ArrayList<>();
        for (Object each : value instanceof String text ? List.of(text) : PlainValues.list(value)) {
            files.add(each instanceof String text ? text : PlainValues.text(PlainValues.mapping(each), "path"));
        }
        files.removeIf(String::isEmpty);
        return files;
    }

    private static String filled(String text) {
        return REFERENCE
                .matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(found.group(1) == null ? found.group(2) : found.group(1)));
    }
}
