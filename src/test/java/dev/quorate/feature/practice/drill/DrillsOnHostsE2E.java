package dev.quorate.feature.practice.drill;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** All drills on three real hosts with three spares. {@code -Ddrills=REGEX} selects some. */
@Tag("hosts")
@Tag("long")
class DrillsOnHostsE2E {

    @TempDir
    private Path home;

    @TestFactory
    Stream<DynamicTest> arePassedWithEtcd35() throws IOException {
        return drills(EtcdBinaries.V3_5, DrillOperator::pass);
    }

    @TestFactory
    Stream<DynamicTest> arePassedWithEtcd37() throws IOException {
        return drills(EtcdBinaries.V3_7, DrillOperator::pass);
    }

    @TestFactory
    Stream<DynamicTest> areUndoneWithoutARepair() throws IOException {
        return drills(EtcdBinaries.V3_5, DrillOperator::giveUp);
    }

    private Stream<DynamicTest> drills(String version, Work work) throws IOException {
        TestHosts hosts = TestHosts.fresh(6);
        var operator = new DrillOperator(home, "staging", hosts);
        operator.create(
                version, "ssh: {user: root, identity: %s, known-hosts: %s}".formatted(hosts.key(), hosts.knownHosts()));
        return operator.drills().stream()
                .filter(drill -> drill.matches(System.getProperty("drills", ".*")))
                .map(drill -> DynamicTest.dynamicTest(drill, () -> work.on(operator, drill)));
    }

    @FunctionalInterface
    private interface Work {
        void on(DrillOperator operator, String drill) throws Exception;
    }
}
