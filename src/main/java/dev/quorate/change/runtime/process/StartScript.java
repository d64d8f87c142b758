package dev.quorate.change.runtime.process;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The script that starts a member without systemd. Run by hand, it starts the member in the foreground.
 *
 * @param environmentFile the file with the member's environment variables; empty if there is none
 * @param command the command line that it executes
 */
record StartScript(ServiceSpec service, Optional<Path> environmentFile, List<String> command) {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@+-]+");
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\`]|\\$(?!\\{[A-Z_]+})");

    RenderedFile rendered() {
        String environment = environmentFile
                .map(file -> "set -a\n. %s\nset +a\n".formatted(word(file.toString())))
                .orElse("");
        String separator = command.size() > 3 ? " \\\n    " : " ";
        String line = command.stream().map(StartScript::word).collect(Collectors.joining(separator));
        return new RenderedFile(
                service.file(),
                "#!/bin/sh\n# Starts the member in the foreground.\n%sexec %s\n".formatted(environment, line),
                FileAccess.PROGRAM);
    }

    /** Quotes a word so that a POSIX shell replaces the variables of the environment file and nothing else. */
    private static String word(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return '"' + SPECIAL.matcher(word).replaceAll(StartScript::marked) + '"';
    }

    private static String marked(MatchResult special) {
        return Matcher.quoteReplacement("\\" + special.group());
    }
}
