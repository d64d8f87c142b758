package dev.quorate.etcdctl;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every etcdctl line works unchanged: the whole table through etcdctl 3.5, 3.6 and 3.7, each on an etcd of its release, and
 * through this program within this process, its output pinned to that release. The shares that are identical stand in
 * {@code target/etcdctl-differential-VERSION.txt}. {@code -Ddifferential.section=NAME} runs one section,
 * {@code -Ddifferential.version=VERSION} one release, {@code -Ddifferential.lines=FILE} other lines. The releases after 3.5 are
 * long tests.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdctlDifferentialIT {

    @TempDir
    private Path home;

    private final Map<String, Differential> differentials = new LinkedHashMap<>();

    @TestFactory
    List<DynamicContainer> answersAsEtcdctlDoes() throws Exception {
        return releases(List.of(System.getProperty("differential.version", EtcdBinaries.V3_5)));
    }

    @TestFactory
    @Tag("long")
    @DisabledIfSystemProperty(named = "differential.version", matches = ".+")
    List<DynamicContainer> answersAsLaterReleasesOfEtcdctlDo() throws Exception {
        return releases(List.of(EtcdBinaries.V3_6, EtcdBinaries.V3_7));
    }

    private List<DynamicContainer> releases(List<String> versions) throws Exception {
        loadProgram();
        List<DynamicContainer> releases = new ArrayList<>();
        for (String version : versions) {
            releases.add(DynamicContainer.dynamicContainer("etcdctl " + version, sections(version)));
        }
        return releases;
    }

    /** By one line before all others, whose timeouts would run while they load the same classes on a busy machine. */
    private void loadProgram() throws Exception {
        try (var quorate = new QuorateSide(EtcdBinaries.V3_5, DifferentialCluster.ONE, home)) {
            var line = DifferentialCase.parse("put foo bar", EtcdBinaries.V3_5).orElseThrow();
            quorate.answer(line, Duration.ZERO, 0);
        }
    }

    private List<? extends DynamicNode> sections(String version) throws IOException {
        if (!EtcdBinaries.has(version)) {
            return List.of(DynamicTest.dynamicTest(
                    "all sections", () -> Assumptions.abort("etcd " + version + " is not installed")));
        }
        var differential = new Differential(version, cluster -> new QuorateSide(version, cluster, home));
        differentials.put(version, differential);
        String only = System.getProperty("differential.section");
        return DifferentialLines.of(version).entrySet().stream()
                .filter(section -> only == null || only.equals(section.getKey()))
                .map(section -> differential.tests(section.getKey(), section.getValue()))
                .toList();
    }

    @AfterAll
    void report() throws IOException {
        for (Map.Entry<String, Differential> one : differentials.entrySet()) {
            one.getValue().report(Path.of("target", "etcdctl-differential-" + one.getKey() + ".txt"));
        }
    }
}
