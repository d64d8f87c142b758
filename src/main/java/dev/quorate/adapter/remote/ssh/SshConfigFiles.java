package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Reads {@code ssh_config} and the files that it names. */
final class SshConfigFiles {

    private static final Pattern LINE = Pattern.compile("\\s*(\\w+)(?:\\s*=\\s*|\\s+)(.*?)\\s*");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*+\"|'[^']*+'|\\\\ |\\S)++");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'|\\\\( )");
    private static final Pattern GLOB = Pattern.compile("[*?\\[]");

    /** Enough for the host keys of about 40,000 hosts. */
    private static final int MEBIBYTES_OF_KEYS = 32;

    private SshConfigFiles() {}

    /** @param name the keyword as it is written */
    record Setting(String name, String rest, Path file, int number) {

        String keyword() {
            return name.toLowerCase(Locale.ROOT);
        }

        List<String> words() {
            return SshOptions.COMMANDS.contains(keyword()) ? List.of(rest) : SshConfigFiles.words(rest);
        }

        @Override
        public String toString() {
            return "'%s %s' in line %d of %s".formatted(name, rest, number, file);
        }
    }

    static List<Setting> settings(Path file) {
        List<String> lines;
        try {
            lines = TextFile.decode(SmallFile.read(file)).lines().toList();
        } catch (IOException e) {
            throw cannotRead(file, e);
        }
        List<Setting> settings = new ArrayList<>();
        for (int index = 0; index < lines.size(); index++) {
            Matcher parts = LINE.matcher(lines.get(index));
            if (parts.matches()) {
                settings.add(new Setting(parts.group(1), parts.group(2), file, index + 1));
            }
        }
        return settings;
    }

    /** Splits at blanks outside quotes, up to a comment. */
    static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        while (word.find() && !word.group().startsWith("#")) {
            words.add(QUOTED.matcher(word.group()).replaceAll("$1$2$3"));
        }
        return words;
    }

    /** The paths that match {@code pattern} below {@code base}, in order. Any name in it may have wildcards. */
    static List<Path> matching(Path base, String pattern) {
        List<Path> found = List.of(pattern.startsWith("/") ? Path.of("/") : base);
        for (String name : pattern.split("/")) {
            found = found.stream().flatMap(directory -> named(directory, name)).toList();
        }
        return found;
    }

    private static Stream<Path> named(Path directory, String name) {
        if (!GLOB.matcher(name).find()) {
            return Stream.of(directory.resolve(name));
        }
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            return Stream.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, name)) {
            List<Path> found = new ArrayList<>();
            files.forEach(found::add);
            return found.stream()
                    .filter(file -> name.startsWith(".")
                            || !String.valueOf(file.getFileName()).startsWith("."))
                    .sorted();
        } catch (PatternSyntaxException e) {
            return Stream.of(directory.resolve(name));
        } catch (IOException e) {
            throw cannotRead(directory, e);
        }
    }

    /** Of a file of keys, which may be large. */
    static List<String> lines(Path file) {
        try {
            return TextFile.decode(SmallFile.read(file, MEBIBYTES_OF_KEYS))
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw cannotRead(file, e);
        }
    }

    static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw cannotRead(file, e);
        }
    }

    static boolean othersMayWrite(Path file) {
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            return permissions.contains(PosixFilePermission.OTHERS_WRITE)
                    || permissions.contains(PosixFilePermission.GROUP_WRITE)
                    || !List.of("root", SshTokens.localUser())
                            .contains(Files.getOwner(file).getName());
        } catch (IOException e) {
            throw cannotRead(file, e);
        }
    }

    private static OperatorException cannotRead(Path file, IOException e) {
        return OperatorException.of(ExitCode.IO, "cannot read %s: %s".formatted(file, e.getMessage()));
    }
}
