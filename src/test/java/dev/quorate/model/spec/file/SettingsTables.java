package dev.quorate.model.spec.file;

import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The tables of all settings of a cluster file, as they are declared. Meanings, and defaults that are no single value, are written in the page, and kept. */
public final class SettingsTables {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| (.*?) \\| \\w+ \\| (.*) \\|$");

    public record Row(String setting, String byDefault, String meaning) {}

    /** @param defaults of the settings that have no section below them */
    private record Table(List<String> sections, Map<FileKey<?, ?>, String> defaults) {}

    private final Map<List<?>, Table> tables = new LinkedHashMap<>();

    public SettingsTables() {
        explore("", ClusterKeys.ALL, ClusterKeys.BASE);
    }

    public static List<Row> rows(String tables) {
        return ROW.matcher(tables)
                .results()
                .map(row -> new Row(row.group(1), row.group(2), row.group(3)))
                .toList();
    }

    /** One table for all sections that have the same keys, with the texts of {@code written}. */
    public String render(List<Row> written) {
        return tables.values().stream().map(table -> text(table, written)).collect(Collectors.joining("\n"));
    }

    private static String text(Table table, List<Row> written) {
        List<String> sections = new ArrayList<>(table.sections());
        sections.sort(Comparator.comparing(section -> section.contains("[]")));
        String first = sections.getFirst();
        var text = new StringBuilder("### %s\n\n| Setting | Default | Scope | Meaning |\n|---|---|---|---|\n"
                .formatted(first.isEmpty() ? "Top level" : String.join(", ", sections)));
        table.defaults().forEach((key, declared) -> {
            String setting = path(first, key.name());
            Row row = written.stream()
                    .filter(each -> each.setting().equals(setting))
                    .findFirst()
                    .orElse(new Row(setting, "", ""));
            boolean single = key.hasConstantDefault()
                    && !declared.matches("|\"\"|\\[]|\\{}")
                    && !row.byDefault().startsWith("depends");
            text.append("| `%s` | %s | %s | %s |\n"
                    .formatted(
                            setting,
                            single ? "`" + declared + "`" : row.byDefault(),
                            Words.of(key.scope()),
                            row.meaning()));
        });
        return text.toString();
    }

    @SuppressWarnings("unchecked")
    private <S> void explore(String section, SectionKeys<S> keys, Object base) {
        Table table = tables.computeIfAbsent(keys.keys(), _ -> new Table(new ArrayList<>(), new LinkedHashMap<>()));
        table.sections().add(section);
        for (FileKey<S, ?> key : keys.keys()) {
            Object value = key.in((S) base);
            if (key.format().sections().isEmpty()) {
                table.defaults().putIfAbsent(key, key.text((S) base, (S) base));
            } else {
                explore(
                        path(section, key.name()) + (value instanceof List ? "[]" : ""),
                        key.format().sections().getFirst(),
                        baseOf(key.name(), value));
            }
        }
    }

    /** The default of a section that the default file lacks. */
    private static Object baseOf(String section, Object value) {
        return switch (section) {
            case "members" -> NodeSpec.of("", "");
            case "service" -> ServiceSpec.DEFAULT;
            case "container" -> ContainerKeys.CONTAINER;
            case "peer-authority" -> CertificatesSpec.Authority.OF_PEERS;
            case "profile" -> AccessKeys.PROFILE;
            default -> value;
        };
    }

    private static String path(String section, String key) {
        return section.isEmpty() ? key : section + "." + key;
    }
}
