package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.binary.ProgramChoice;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives of a release on the operator's machine, and which of them goes to which host. */
class ArchiveStepsTest {

    private static final String AMD64 = "\u007fELF" + "\0".repeat(14) + ">\0";
    private static final String ARM64 = "\u007fELF" + "\0".repeat(14) + "\u00b7\0";

    @TempDir
    private Path here;

    private Path archive;
    private UnpackArchive step;

    @BeforeEach
    void pack() throws IOException {
        Path tree = Files.createDirectories(here.resolve("etcd-v3.5.16-linux-amd64"));
        Files.writeString(tree.resolve("etcd"), "#!/bin/sh\n".repeat(1000));
        archive = here.resolve("etcd-v3.5.16-linux-amd64.tar.gz");
        Shell.run(
                here,
                List.of("tar", "-czf", archive.toString(), tree.getFileName().toString()));
        step = new UnpackArchive(
                new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real())),
                archive,
                here.resolve("unpacked"));
    }

    @Test
    void anArchiveThatAgreesWithItsChecksumIsUnpackedOnce() throws Exception {
        Files.writeString(here.resolve("SHA256SUMS"), Shell.run(here, List.of("sh", "-c", "sha256sum *.tar.gz")));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        archive + " has not been unpacked yet",
                        List.of("unpack it to " + here.resolve("unpacked") + " (checksum verified)")));
        step.apply();

        assertThat(here.resolve("unpacked/etcd")).exists();
        assertThat(step.inspect())
                .isEqualTo(StepState.done(here.resolve("unpacked").toString()));
    }

    @Test
    void aChecksumIsComparedAmongTheChecks() throws Exception {
        CheckArchive check = new CheckArchive(step);

        assertThat(check.inspect()).isEqualTo(StepState.done());
        Files.writeString(here.resolve("SHA256SUMS"), "0".repeat(64) + "  " + archive.getFileName() + "\n");
        assertThat(check.inspect()).isInstanceOf(StepState.Blocked.class);
        assertThat(check.changes()).isFalse();
    }

    @Test
    void anArchiveWithAWrongChecksumIsRefusedBeforeAnythingIsDone() throws Exception {
        Files.writeString(here.resolve("SHA256SUMS"), "0".repeat(64) + "  " + archive.getFileName() + "\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        archive
                                + " does not match the SHA256SUMS file next to it, so it is damaged or is a different file",
                        "download the archive and SHA256SUMS again from the etcd release page"));
    }

    @Test
    void anArchiveThatTheChecksumsDoNotListIsRefused() throws Exception {
        Files.writeString(here.resolve("SHA256SUMS"), "0".repeat(64) + "  etcd-v3.5.17-linux-amd64.tar.gz\n");

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        archive + " is not listed in the SHA256SUMS file next to it",
                        "download the SHA256SUMS file of the same release, and do not rename the archive"));
    }

    @Test
    void anArchiveThatIsCutShortLeavesNothing() throws Exception {
        byte[] whole = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(whole, whole.length / 2));

        assertThat(step.inspect())
                .isEqualTo(
                        StepState.needed(
                                archive + " has not been unpacked yet",
                                List.of(
                                        "unpack it to " + here.resolve("unpacked")
                                                + " (checksum not verified, because there is no SHA256SUMS file next to the archive)")));
        assertThatThrownBy(step::apply).hasMessageStartingWith("cannot unpack " + archive + ": ");
        assertThat(here.resolve("unpacked")).doesNotExist();
        assertThat(here.resolve("unpacked.new")).doesNotExist();
    }

    @Test
    void anArchiveThatIsNeededByNoHostIsLeftAlone() throws Exception {
        FakeHost host = new FakeHost("etcd1").withFacts(new HostFacts("Linux", "aarch64", "debian 12", "root"));

        assertThat(new ForArchitecture("amd64", List.of(host), step).inspect())
                .isEqualTo(StepState.done("no host has the architecture amd64"));
        assertThat(new ForArchitecture("arm64", List.of(host), step).inspect()).isEqualTo(step.inspect());
    }

    @Test
    void eachHostGetsTheProgramForItsArchitecture() throws Exception {
        write("amd64", AMD64);
        write("arm64", ARM64);

        assertThat(install("x86_64").inspect())
                .isEqualTo(StepState.needed(
                        "binaries are missing or different",
                        List.of(Change.file(Path.of("/usr/local/bin/etcd"), "(0755)"))));
        assertThat(install("aarch64").inspect())
                .isEqualTo(StepState.needed(
                        "binaries are missing or different",
                        List.of(Change.file(Path.of("/usr/local/bin/etcd"), "(0755)"))));
    }

    @Test
    void aProgramForAnotherArchitectureIsRefused() throws Exception {
        write("amd64", AMD64);
        write("arm64", AMD64);

        assertThat(install("aarch64").inspect())
                .isEqualTo(StepState.blocked(
                        here.resolve("arm64/etcd") + " was built for amd64, but the host is arm64",
                        "provide a binary that was built for arm64"));
    }

    private void write(String architecture, String content) throws IOException {
        Path directory = Files.createDirectories(here.resolve(architecture));
        Files.writeString(directory.resolve("etcd"), content, StandardCharsets.ISO_8859_1);
    }

    private Step install(String machine) {
        FakeHost host = new FakeHost("etcd1").withFacts(new HostFacts("Linux", machine, "debian 12", "root"));
        Path target = Path.of("/usr/local/bin/etcd");
        Node node = TestNode.of(
                "etcd1",
                host,
                ServiceSpec.DEFAULT,
                new InstalledEtcd(target, new EtcdVersion(3, 5, 16)),
                new Node.Configuration(ConfigurationForm.FLAGS, Path.of("/etc/etcd.conf"), NodeSettings.NONE),
                Optional.empty(),
                false);
        ProgramChoice choice =
                new ProgramChoice(architecture -> here.resolve(architecture).resolve("etcd"), here.resolve("cache"));
        return InstallBinaries.of(node, List.of(new NodeProgram(choice, target, FileAccess.PROGRAM)));
    }
}
