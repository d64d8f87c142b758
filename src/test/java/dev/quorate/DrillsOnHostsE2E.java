package dev.quorate;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** All drills on three real hosts with three spares. */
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

    private Stream<DynamicTest> drills(String version, BiConsumer<DrillOperator, String> work) throws IOException {
        TestHosts hosts = TestHosts.fresh(6);
        var operator = new DrillOperator(
                home,
                "staging",
                hosts.names().stream().limit(6).map(hosts::address).toList());
        operator.create(
                version, "ssh: {user: root, identity: %s, known-hosts: %s}".formatted(hosts.key(), hosts.knownHosts()));
        return operator.drills().stream()
                .map(drill -> DynamicTest.dynamicTest(drill, () -> work.accept(operator, drill)));
    }
}
