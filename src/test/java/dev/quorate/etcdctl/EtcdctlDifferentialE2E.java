package dev.quorate.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BackgroundProcesses;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What only a process can get wrong: arguments, streams and signals of the program as it is installed. */
class EtcdctlDifferentialE2E {

    private static final String SECTION = "a process of its own";

    @TempDir
    private Path home;

    @TestFactory
    Stream<DynamicContainer> answersAsEtcdctlDoes() throws IOException {
        var differential = new Differential(EtcdBinaries.V3_5, cluster -> new LauncherSide(cluster, home, Map.of()));
        return Stream.of(differential.tests(
                SECTION, DifferentialLines.of(EtcdBinaries.V3_5).get(SECTION)));
    }

    @TestFactory
    Stream<DynamicContainer> answersTheSameThroughABackgroundProcess() throws IOException {
        return throughABackgroundProcess(SECTION::equals);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicContainer> answersEveryLineTheSameThroughABackgroundProcess() throws IOException {
        String only = System.getProperty("differential.section", ".*");
        return throughABackgroundProcess(section -> !section.equals(SECTION) && section.matches(only));
    }

    private Stream<DynamicContainer> throughABackgroundProcess(Predicate<String> sections) throws IOException {
        var kept = new BackgroundProcesses(home);
        Map<String, String> variables = new HashMap<>(kept.variables());
        variables.put("QUORATE_COMPAT", "3.5");
        // The section that ends last can run for minutes without a line that is kept.
        variables.put("QUORATE_PERSIST", "1h");
        var differential = new Differential(EtcdBinaries.V3_5, cluster -> new LauncherSide(cluster, home, variables));
        List<DynamicContainer> tests = DifferentialLines.of(EtcdBinaries.V3_5).entrySet().stream()
                .filter(section -> sections.test(section.getKey()))
                .map(section -> differential.tests(section.getKey(), section.getValue()))
                .toList();
        DynamicTest served = DynamicTest.dynamicTest("a process was kept", () -> {
            try (kept) {
                assertThat(kept.running()).isNotEmpty();
            }
        });
        return Stream.concat(tests.stream(), Stream.of(DynamicContainer.dynamicContainer("end", List.of(served))));
    }

    /** This program through its launcher. */
    private static final class LauncherSide extends DifferentialSide {
        private final Path home;
        private final Map<String, String> variables;

        private LauncherSide(DifferentialCluster cluster, Path home, Map<String, String> variables) {
            super(EtcdBinaries.V3_5, cluster);
            this.home = home.resolve(UUID.randomUUID().toString());
            this.variables = variables;
        }

        @Override
        Run start(List<String> words, Map<String, String> environment, byte[] input) throws IOException {
            List<String> command = new ArrayList<>();
            command.add(BuiltProgram.PROGRAM);
            command.addAll(words.getFirst().equals(OFFLINE) ? words.subList(1, words.size()) : words);
            var builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            builder.environment().putAll(variables);
            builder.environment().put("QUORATE_HOME", home.toString());
            return new ProcessRun(builder.start(), input);
        }
    }
}
