package dev.quorate;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.run.ProcessFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments and the environment of the process, byte for byte as the kernel has them. Java replaces bytes that are not
 * UTF-8 with U+FFFD, which would make a different key.
 *
 * @param process the directory of this process in {@code /proc}
 */
record ProcessWords(Path process) {

    private static final char REPLACED = '\ufffd';

    static ProcessWords ofThisProcess() {
        return new ProcessWords(Path.of("/proc/self"));
    }

    /**
     * {@code arguments} with their original bytes.
     *
     * @throws OperatorException if an argument is not UTF-8 and the kernel does not provide its bytes
     */
    List<String> arguments(List<String> arguments) {
        if (arguments.stream().allMatch(word -> isAscii(word) && word.indexOf('?') < 0)) {
            return arguments;
        }
        Optional<List<String>> given = words("cmdline")
                .filter(all -> all.size() >= arguments.size())
                .map(all -> all.subList(all.size() - arguments.size(), all.size()))
                .filter(last -> isSame(last, arguments));
        if (given.isEmpty() && arguments.stream().anyMatch(word -> word.indexOf(REPLACED) >= 0)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "an argument is not valid UTF-8, and its original bytes cannot be read on this system",
                    "write the bytes as escape sequences: quorate -c \"get \\$'\\\\xfd'\"");
        }
        return given.orElse(arguments);
    }

    /** {@code environment}, with the original bytes of values that are not UTF-8. */
    Map<String, String> environment(Map<String, String> environment) {
        if (environment.values().stream().noneMatch(value -> value.indexOf(REPLACED) >= 0)) {
            return environment;
        }
        Map<String, String> exact = new HashMap<>(environment);
        for (String entry : words("environ").orElse(List.of())) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                exact.replace(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return exact;
    }

    private Optional<List<String>> words(String file) {
        try {
            return Optional.of(ProcessFile.words(process.resolve(file)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether both lists are the same, ignoring words that are not ASCII: Java may have decoded them differently. */
    private static boolean isSame(List<String> kernels, List<String> javas) {
        for (int index = 0; index < kernels.size(); index++) {
            if (isAscii(kernels.get(index)) && !kernels.get(index).equals(javas.get(index))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(character -> character < 0x80);
    }
}
