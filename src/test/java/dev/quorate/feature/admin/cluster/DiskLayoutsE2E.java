package dev.quorate.feature.admin.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.feature.admin.cluster.ClusterOnDisks.Operation;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each operation ends with a healthy cluster on the disks it began on, or is refused before any change, and no acknowledged
 * write is lost. {@code -Dquorate.layouts=REGEX} chooses among the layouts.
 */
@Tag("hosts")
@Timeout(900)
class DiskLayoutsE2E {

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"MOUNT_POINT, REPLACE", "LINK, RECOVER_MEMBER", "SEPARATE_LOG, RESTORE"})
    void oneOperation(DiskLayout layout, Operation operation) throws Exception {
        try (ClusterOnDisks cluster = build(layout)) {
            cluster.run(operation);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void everyOperation(DiskLayout layout) throws Exception {
        try (ClusterOnDisks cluster = build(layout)) {
            for (Operation operation : Operation.values()) {
                cluster.run(operation);
            }
            cluster.downWhole();
        }
    }

    private ClusterOnDisks build(DiskLayout layout) throws IOException {
        assumeTrue(layout.name().matches(System.getProperty("quorate.layouts", ".*")));
        return new ClusterOnDisks(home, layout);
    }
}
