package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Checks;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds the checks of this package, in the program's jar or directory of classes. */
public final class DoctorChecks {

    private static final String PACKAGE = DoctorChecks.class.getPackageName();
    private static final String DIRECTORY = PACKAGE.replace('.', '/') + "/";

    private DoctorChecks() {}

    /** All checks, in the same order every time. */
    public static Checks<ExaminedCluster> all() {
        List<DoctorCheck> checks = new ArrayList<>();
        try {
            for (String file : files().stream()
                    .filter(name -> name.matches("\\w+\\.class"))
                    .sorted()
                    .toList()) {
                Class<?> type = Class.forName(PACKAGE + "." + file.replace(".class", ""));
                if (DoctorCheck.class.isAssignableFrom(type) && !type.isInterface()) {
                    checks.add(type.asSubclass(DoctorCheck.class)
                            .getDeclaredConstructor()
                            .newInstance());
                }
            }
        } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the checks", e);
        }
        checks.sort(Comparator.comparing(check -> !check.explainsOthers()));
        return new Checks<>(List.copyOf(checks));
    }

    private static List<String> files() throws IOException, URISyntaxException {
        Path program = Path.of(DoctorChecks.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        if (Files.isDirectory(program)) {
            try (Stream<Path> files = Files.list(program.resolve(DIRECTORY))) {
                return files.map(file -> file.getFileName().toString()).toList();
            }
        }
        try (JarFile jar = new JarFile(program.toFile())) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(DIRECTORY))
                    .map(name -> name.substring(DIRECTORY.length()))
                    .toList();
        }
    }
}
