package dev.quorate.manual;

import dev.quorate.session.SettingName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the environment variables that the program and the scripts for its users read, or set for a user's program. */
final class UsedVariables {

    private static final String NAME = "[A-Z][A-Z0-9_]{2,}[A-Z0-9]";

    /** These are variables in whatever class they occur. */
    private static final String OURS = "\"((?:QUORATE|ETCDCTL|ETCD_WATCH|ETCD_LOCK)_[A-Z0-9_]+)\"";

    /** In a class with access to the environment of this process, every capitalized string is taken for a variable, and so is each that a shell command expands. */
    private static final Pattern HAS_ENVIRONMENT =
            Pattern.compile("Map<String, String> environment|getenv|(?i:caller|tokens\\(\\))\\.environment\\(\\)");

    /** Capitalized strings in such classes that are not read from the environment, and those that the shell itself or a sourced file sets. */
    private static final Set<String> OTHER_WORDS = Set.of(
            "ADDRESS",
            "HOSTNAME",
            "NAME",
            "NONE",
            "ORDER",
            "REVOKED",
            "SSHKRL",
            "BASH_SOURCE",
            "SECONDS",
            "OSTYPE",
            "VERSION_CODENAME");

    private static final List<String> SCRIPTS = List.of(
            "quorate",
            "install",
            "quickstart",
            "build",
            "package",
            "fetch-etcd",
            "lib/common.sh",
            "lib/java.sh",
            "lib/packages.sh",
            "lib/fetch-jdk",
            "lib/fetch-maven",
            "lib/run-maven",
            "lib/download.sh",
            "packaging");

    private UsedVariables() {}

    static Set<String> all() throws IOException {
        Set<String> names = new TreeSet<>();
        Stream.of(SettingName.values()).forEach(setting -> setting.variable().ifPresent(names::add));
        for (Path source : files(Path.of("src/main/java"))) {
            inJava(Files.readString(source)).forEach(names::add);
        }
        for (String script : SCRIPTS) {
            for (Path file : files(Path.of("scripts", script))) {
                inShell(Files.readString(file)).forEach(names::add);
            }
        }
        names.removeAll(OTHER_WORDS);
        return names;
    }

    private static Stream<String> inJava(String source) {
        if (HAS_ENVIRONMENT.matcher(source).find()) {
            return Stream.concat(ManualPage.found("\"(" + NAME + ")\"", source), inShell(source));
        }
        return ManualPage.found(OURS, source);
    }

    private static Stream<String> inShell(String script) {
        return ManualPage.found("\\$\\{?(" + NAME + ")\\b", script.replaceAll("(?m)^ *#.*", ""));
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
