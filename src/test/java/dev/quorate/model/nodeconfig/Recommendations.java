package dev.quorate.model.nodeconfig;

import dev.quorate.testing.ProgramTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the etcd settings that the manual, the help and the hints tell an operator to set. */
final class Recommendations {

    /** @param value empty if the text names none */
    record Recommendation(Setting setting, Optional<String> value) {}

    /** A verb, and the rest of its clause. */
    private static final Pattern ADVICE = Pattern.compile(
            "(?i)\\b(?:set|raise|increase|lower|reduce|change|add|enable|write|take) (?:[^;|.]|\\.(?=\\S))*");

    private static final String VALUE = "(?:`?(?:: |=| to | \\(for example to )`?(-?[\\w.]*\\w))?";

    private Recommendations() {}

    static Set<Recommendation> all() throws IOException {
        List<String> manual = new ArrayList<>(Files.readAllLines(Path.of("README.md")));
        try (Stream<Path> pages = Files.walk(Path.of("docs"))) {
            for (Path page : pages.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                manual.addAll(Files.readAllLines(page));
            }
        }
        Set<Recommendation> found = new LinkedHashSet<>();
        manual.forEach(line ->
                in(line).stream().filter(each -> each.value().isPresent()).forEach(found::add));
        Stream.concat(manual.stream(), ProgramTexts.all().stream().map(ProgramTexts.Text::line))
                .flatMap(line -> ADVICE.matcher(line).results())
                .forEach(clause -> found.addAll(in(clause.group())));
        return found;
    }

    /** Names without a hyphen, such as {@code name} and {@code metrics}, are usually plain words. */
    private static List<Recommendation> in(String text) {
        return Setting.all().stream()
                .filter(setting -> setting.kind() != Setting.Kind.SECTION)
                .filter(setting -> setting.flag().contains("-") && text.contains(setting.flag()))
                .flatMap(setting -> Pattern.compile("(?<![\\w-])(?:--)?" + setting.flag() + "(?![\\w-])" + VALUE)
                        .matcher(text)
                        .results()
                        .map(match -> new Recommendation(
                                setting, Optional.ofNullable(match.group(1)).filter(word -> isValue(setting, word)))))
                .toList();
    }

    /** Tells a value from the next word of a sentence. A value that is wrong still counts, so that etcd can refuse it. */
    private static boolean isValue(Setting setting, String word) {
        return word.matches("-?\\d.*|true|false|TLS.*") || setting.words().contains(word);
    }
}
