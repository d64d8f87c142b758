package dev.quorate.model.nodeconfig;

import dev.quorate.model.nodeconfig.Setting.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An option as listed in {@code options.txt}.
 *
 * @param words the allowed values; empty if any value is allowed
 * @param flag the releases that have it as a flag and as a variable
 * @param file the releases that read it from a configuration file
 * @param key its key in that file, with the section in front
 * @param successor the option that replaced it, or {@code feature-gates=NAME}; empty if there is none
 */
record SettingRow(
        String name,
        Kind kind,
        List<String> words,
        Releases flag,
        Releases file,
        String key,
        Optional<String> successor) {

    SettingRow {
        words = List.copyOf(words);
    }

    static SettingRow of(List<String> cells) {
        String value = cells.get(1);
        Releases flag = releases(cells.get(2), Releases.NONE);
        return new SettingRow(
                cells.getFirst(),
                kind(value),
                value.indexOf('/') < 0 ? List.of() : Arrays.asList(value.split("/")),
                flag,
                releases(cells.get(3), flag),
                cell(cells, 4).orElse(cells.getFirst()),
                cell(cells, 5));
    }

    private static Optional<String> cell(List<String> cells, int index) {
        return cells.stream().skip(index).findFirst().filter(text -> !text.isEmpty());
    }

    private static Releases releases(String text, Releases before) {
        return switch (text) {
            case "=" -> before;
            case "-" -> Releases.NONE;
            default -> Releases.parse(text);
        };
    }

    private static Kind kind(String value) {
        return switch (value) {
            case "truth" -> Kind.BOOLEAN;
            case "number" -> Kind.NUMBER;
            case "integer" -> Kind.INTEGER;
            case "duration" -> Kind.DURATION;
            case "list" -> Kind.LIST;
            case "gates" -> Kind.GATES;
            case "section" -> Kind.SECTION;
            default -> Kind.TEXT;
        };
    }
}
