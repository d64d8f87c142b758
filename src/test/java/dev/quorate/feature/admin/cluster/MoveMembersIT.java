package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.Interruptions;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members of a running cluster get other ports, addresses, directories and forms of configuration while a client writes and the
 * console is killed after every step.
 */
class MoveMembersIT {

    @TempDir
    static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    @Test
    void membersGetOtherPortsAndTheirDataIsMoved() throws Exception {
        List<Long> before = members().stream().map(Member::id).toList();

        assertKeepsWrites(spec -> spec.withConfiguration(spec.configuration()
                .withPorts(Ports.of(3379, 3380))
                .withFiles(spec.configuration().file(), Path.of("/srv/etcd"))));

        assertThat(members()).allSatisfy(member -> {
            assertThat(member.peerUrls()).singleElement().asString().endsWith(":3380");
            assertThat(member.clientUrls()).singleElement().asString().endsWith(":3379");
        });
        assertThat(members().stream().map(Member::id)).containsExactlyElementsOf(before);
        Path root = cluster.host("etcd1").root();
        assertThat(root.resolve("srv/etcd/member/snap/db")).exists();
        assertThat(root.resolve("var/lib/etcd/member")).doesNotExist();
    }

    @Test
    void aMemberGetsAnotherAddress() throws Exception {
        String address = cluster.known().member("etcd2").address().replaceFirst("[0-9]+$", "77");

        assertKeepsWrites(spec -> spec.withMembers(spec.members().stream()
                .map(member -> member.name().equals("etcd2") ? NodeSpec.of("etcd2", address) : member)
                .toList()));

        assertThat(members())
                .filteredOn(member -> member.name().equals("etcd2"))
                .singleElement()
                .satisfies(member ->
                        assertThat(member.peerUrls()).singleElement().asString().contains("//" + address + ":"));
    }

    @Test
    void theFormOfTheConfigurationChanges() throws Exception {
        assertKeepsWrites(spec -> spec.withConfiguration(in(Form.ENVIRONMENT, spec.configuration())));
    }

    private static ConfigurationSpec in(Form form, ConfigurationSpec old) {
        return new ConfigurationSpec(
                form,
                form.defaultFile(),
                old.dataDirectory(),
                old.ports(),
                old.listening(),
                old.advertising(),
                old.tls(),
                old.options());
    }

    private static void assertKeepsWrites(UnaryOperator<ClusterSpec> change) throws InterruptedException {
        try (SteadyWriter writer = SteadyWriter.impatient(cluster.settings(), "moved/" + System.nanoTime() + "/")) {
            cluster.changed(change);
            Interruptions interruptions = new Interruptions();
            interruptions.runToTheEnd(listener -> TestRuns.change(
                            cluster.operations(), cluster.known(), new ClusterUp(PlanOptions.NONE), listener)
                    .requireClear());
            assertThat(interruptions.steps()).isNotEmpty();
            assertThat(cluster.up().changes()).isZero();
            List<String> written = writer.end();
            assertThat(written).isNotEmpty();
            assertThat(cluster.missing(written)).isEmpty();
            TimeBounds.measure(
                    "longest pause of writes during a move of ports or directories",
                    writer.longestGap(),
                    Duration.ofSeconds(5));
        }
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
    }

    private static List<Member> members() throws InterruptedException {
        return cluster.state().members().stream().map(MemberState::member).toList();
    }
}
