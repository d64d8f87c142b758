package dev.quorate.etcdctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The lines to compare: those of {@code etcdctl-lines.txt}, or of a file in {@code -Ddifferential.lines}. */
final class DifferentialLines {

    private DifferentialLines() {}

    /** The sections by their names, with the lines that are for etcdctl {@code version}. */
    static Map<String, List<DifferentialCase>> of(String version) throws IOException {
        Map<String, List<DifferentialCase>> sections = new LinkedHashMap<>();
        String section = "";
        for (String line : lines()) {
            if (line.startsWith("== ")) {
                section = line.substring(3);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                List<DifferentialCase> cases = sections.computeIfAbsent(section, name -> new ArrayList<>());
                DifferentialCase.parse(line, version).ifPresent(cases::add);
            }
        }
        sections.values().removeIf(List::isEmpty);
        return sections;
    }

    private static List<String> lines() throws IOException {
        String file = System.getProperty("differential.lines");
        if (file != null) {
            return Files.readAllLines(Path.of(file));
        }
        try (InputStream resource = DifferentialLines.class.getResourceAsStream("etcdctl-lines.txt")) {
            return new String(Objects.requireNonNull(resource).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
