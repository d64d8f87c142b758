package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.runtime.process.MemberProcesses;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whether a member has in force what its cluster file says: asked of the process, since etcd silently ignores names in a
 * configuration file that it does not know.
 */
@Timeout(120)
class OptionsInForceIT {

    @TempDir
    private Path directory;

    static Stream<Arguments> formsOfVersions() {
        return Stream.of("3.5.30", "3.6.16", "3.7.5")
                .flatMap(version -> Stream.of(Form.values()).map(form -> Arguments.arguments(version, form)));
    }

    /** The file has the names of 3.5, whatever etcd is to run. */
    @ParameterizedTest
    @MethodSource("formsOfVersions")
    void aMemberRunsWithTheOptionsOfItsClusterFile(String version, Form form) throws Exception {
        EtcdBinaries.require(version);
        ClusterSpec spec = spec(version, form);

        JsonNode inForce = inForce(spec);

        assertThat(inForce.path("etcd-version").asText()).isEqualTo(version);
        assertThat(inForce.path("name").asText()).isEqualTo("one");
        assertThat(inForce.path("corrupt-check-time-interval").asText()).isEqualTo("1h30m0s");
        assertThat(inForce.path("compact-check-time-interval").asText()).isEqualTo("2m0s");
        assertThat(inForce.path("downgrade-check-interval").asText()).isEqualTo("7s");
        assertThat(inForce.path("snapshot-catchup-entries").asInt()).isEqualTo(6000);
        assertThat(inForce.path("heartbeat-interval").asText()).isEqualTo("150ms");
        assertThat(inForce.path("auto-compaction-mode").asText()).isEqualTo("revision");
        if (version.startsWith("3.5")) {
            assertThat(inForce.path("initial-corrupt-check").asBoolean()).isTrue();
            assertThat(inForce.path("compact-check-time-enabled").asBoolean()).isTrue();
        } else {
            assertThat(inForce.path("feature-gates").asText().split(","))
                    .containsExactlyInAnyOrder("CompactHashCheck=true", "InitialCorruptCheck=true");
        }
    }

    private ClusterSpec spec(String version, Form form) {
        String text = """
            name: lab
            members: [{name: one, address: 127.0.0.1}]
            etcd: {version: %s, source: %s}
            service: {manager: process}
            configuration:
              form: %s
              ports: {client: %d, peer: %d}
              options:
                experimental-initial-corrupt-check: true
                experimental-corrupt-check-time: 1h30m
                experimental-compact-hash-check-enabled: true
                experimental-compact-hash-check-time: 2m
                experimental-downgrade-check-time: 7s
                experimental-snapshot-catchup-entries: 6000
                heartbeat-interval: 150
                auto-compaction-mode: revision
            """.formatted(
                        version,
                        EtcdBinaries.etcd(version).getParent(),
                        form.name().toLowerCase(Locale.ROOT),
                        TestPorts.next("127.0.0.1"),
                        TestPorts.next("127.0.0.1"));
        return ClusterDocument.parse(Path.of("lab.yaml"), text).spec();
    }

    /** What the process of the only member says that it starts with. */
    private JsonNode inForce(ClusterSpec spec) throws Exception {
        NodeSpec member = spec.members().getFirst();
        Host host = new MemberProcesses(directory, Sleeper.real()).of(spec, member);
        NodeLayout layout = new NodeLayout(spec, member, host, State.NEW, false);
        install(layout);
        host.services().start(layout.node().service());
        try {
            return said(directory.resolve(member.name()).resolve("log"));
        } finally {
            host.services().kill(layout.node().service());
        }
    }

    private void install(NodeLayout layout) throws IOException {
        PkiStore store = PkiStore.at(directory.resolve("pki"), Clock.systemUTC());
        CertificateAuthority authority =
                store.ensureAuthority(layout.spec().certificates().authority().request());
        store.issue(authority, new ClusterCertificates(layout.spec()).plan().requests());
        for (NodeFile file : layout.certificates(directory.resolve("pki"), directory.resolve("pki/ca.crt"))) {
            Files.createDirectories(file.target().getParent());
            Files.copy(file.source(), file.target());
        }
        write(layout.unit().rendered());
        Optional<RenderedFile> configuration = layout.configurationFile();
        if (configuration.isPresent()) {
            write(configuration.get());
        }
        Path program = layout.spec().etcd().program();
        Path installed = EtcdBinaries.etcd(layout.spec().etcd().version().toString());
        Files.createDirectories(program.getParent());
        Files.writeString(program, "#!/bin/sh\nexec " + installed + " \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private static void write(RenderedFile file) throws IOException {
        Files.createDirectories(file.path().getParent());
        Files.writeString(file.path(), file.content());
    }

    private static JsonNode said(Path log) throws IOException {
        Predicate<String> isStart = line -> line.contains("\"starting an etcd server\"") && line.endsWith("}");
        Waits.await("etcd logs its start").untilAsserted(() -> {
            assertThat(log).exists();
            assertThat(Files.readAllLines(log)).anyMatch(isStart);
        });
        return new ObjectMapper()
                .readTree(Files.readAllLines(log).stream()
                        .filter(isStart)
                        .findFirst()
                        .orElseThrow());
    }
}
