package dev.quorate.session.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The full files of an audit log: {@code audit.jsonl.000001} is the oldest. None is ever deleted. */
record RotatedFiles(Path log) {

    private static final String NUMBER = "\\.\\d{6}";
    private static final int DIGITS = 6;

    static boolean isOne(Path file) {
        return String.valueOf(file.getFileName()).matches(".+\\.jsonl" + NUMBER);
    }

    /** The existing files, oldest first. */
    List<Path> list() throws IOException {
        Pattern rotated = Pattern.compile(Pattern.quote(String.valueOf(log.getFileName())) + NUMBER);
        try (Stream<Path> files = Files.list(log.resolveSibling("."))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(rotated.asMatchPredicate())
                    .sorted()
                    .map(log::resolveSibling)
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
    }

    /** Renames the log, so that it becomes the newest of them. */
    void add() throws IOException {
        int last = list().stream()
                .map(Path::toString)
                .mapToInt(name -> Integer.parseInt(name.substring(name.length() - DIGITS)))
                .max()
                .orElse(0);
        Files.move(log, log.resolveSibling(String.format(Locale.ROOT, "%s.%06d", log.getFileName(), last + 1)));
    }
}
