package dev.quorate.change.adoption;

import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unit that starts a member. That of a static pod has no text.
 *
 * @param name without {@code .service}
 * @param file the unit file itself, not its drop-ins
 * @param text the text of the unit and its drop-ins
 */
record FoundUnit(String name, Path file, String text) {

    /** What {@code systemctl cat} writes above each file. */
    private static final Pattern HEADING = Pattern.compile("(?m)^# (/\\S+)$");

    /** @param hostName the value for specifiers such as {@code %H}; empty if it is not known */
    static FoundUnit of(String name, String text, String hostName) {
        return of(name, new UnitName(name, Optional.of(hostName).filter(host -> !host.isEmpty())).fill(text));
    }

    private static FoundUnit of(String name, String text) {
        Matcher heading = HEADING.matcher(text);
        Path file = heading.find() ? Path.of(heading.group(1)) : Path.of("/etc/systemd/system", name + ".service");
        return new FoundUnit(name, file, text);
    }

    UnitFile parsed() {
        return UnitFile.parse(text);
    }

    /** The program that it starts, if any. */
    Optional<Path> program() {
        return parsed().command().stream().findFirst().map(Path::of);
    }

    /** The user it runs as. */
    String user() {
        return service("User").orElse("root");
    }

    /** A setting of {@code [Service]}. */
    Optional<String> service(String option) {
        return Optional.ofNullable(parsed().options().get(option)).filter(value -> !value.isEmpty());
    }

    /** The last value of a setting anywhere in the unit. */
    Optional<String> any(String option) {
        List<String> values = values(option);
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(values.getLast()).filter(value -> !value.isEmpty());
    }

    /** The words of a setting that may be given several times; an empty value clears those before it. */
    List<String> words(String option) {
        List<String> words = new ArrayList<>();
        for (String value : values(option)) {
            if (value.isEmpty()) {
                words.clear();
            } else {
                words.addAll(Arrays.asList(value.split("\\s+")));
            }
        }
        return words;
    }

    private List<String> values(String option) {
        return Pattern.compile("(?m)^" + option + "[ \\t]*=[ \\t]*(.*?)[ \\t]*$")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** The value of a flag of its command, in either spelling. */
    Optional<String> flag(String name) {
        List<String> command = parsed().command();
        for (int index = 0; index < command.size(); index++) {
            String word = command.get(index);
            if (word.startsWith("--" + name + "=")) {
                return Optional.of(word.substring(name.length() + 3));
            }
            if (word.equals("--" + name) && index + 1 < command.size()) {
                return Optional.of(command.get(index + 1));
            }
        }
        return Optional.empty();
    }
}
