package dev.quorate.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.change.step.host.RemoveMemberFiles;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.UnitHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for files that others wrote, on real files of this machine. */
class AdoptedFileTest {

    private static final NodeSpec MEMBER = NodeSpec.of("etcd1", "10.0.0.1");

    @TempDir
    private Path root;

    private UnitHost host;
    private Path settings;
    private Path program;
    private NodeLayout layout;

    @BeforeEach
    void install() throws Exception {
        host = new UnitHost(root.resolve("units"));
        settings = root.resolve("etcd.env");
        program = Files.writeString(root.resolve("etcd"), "");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Path file = Files.writeString(root.resolve("cluster.yaml"), """
            name: prod
            members: [{name: etcd1, address: 10.0.0.1}]
            etcd: {directory: %1$s}
            configuration: {form: environment, file: %1$s/etcd.env, data-directory: %1$s/data}
            service: {file: %1$s/units/etcd.service}
            """.formatted(root));
        ClusterSpec spec = ClusterFile.load(file);
        layout = new NodeLayout(spec, MEMBER, host, State.NEW, true).withAdopted(true);
        unit("etcd", "EnvironmentFile=" + settings + "\nExecStart=" + program);
        Files.writeString(
                settings,
                "# für uns\r\n" + layout.node().configurationFile().content() + "ETCDCTL_KEY=/k",
                StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void aJoiningMemberChangesOneLineAndKeepsTheModeTheLinkAndACopy() throws Exception {
        Path real = Files.move(settings, root.resolve("real.env"));
        Files.createSymbolicLink(settings, real.getFileName());
        String before = Files.readString(real, StandardCharsets.ISO_8859_1);
        Step step = joining();

        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .filteredOn(Change.LineChange.class::isInstance)
                                .hasSize(2));
        step.apply();

        assertThat(step.inspect()).isEqualTo(StepState.done());
        assertThat(settings).isSymbolicLink();
        assertThat(real)
                .content(StandardCharsets.ISO_8859_1)
                .isEqualTo(before.replaceFirst("(STATE=\"?)new", "$1existing"));
        Path copy = copies().getFirst();
        assertThat(copy).content(StandardCharsets.ISO_8859_1).isEqualTo(before);
        assertThat(step.notes()).singleElement().asString().endsWith(copy.toString());
        for (Path file : List.of(real, copy)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-r-----");
        }
        assertThat(root).isDirectoryNotContaining("glob:**/.*");
    }

    @Test
    void aRepairKeepsAnOptionThatOnlyTheHostHas() throws Exception {
        Files.writeString(settings, "\nETCD_MAX_WALS=9\n", StandardOpenOption.APPEND);

        assertThat(layout.runtime()
                        .settings()
                        .writeConfiguration(layout, "", EditScope.ESSENTIALS)
                        .orElseThrow()
                        .inspect())
                .isEqualTo(StepState.done());
        assertThat(layout.runtime()
                        .settings()
                        .writeConfiguration(layout, "", EditScope.EVERYTHING)
                        .orElseThrow()
                        .inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes()).endsWith(Change.removed("ETCD_MAX_WALS=9")));
    }

    @Test
    void aDataDirectoryRelativeToTheWorkingDirectoryIsNoDifference() throws Exception {
        unit("etcd", "WorkingDirectory=%s\nEnvironmentFile=%s\nExecStart=%s".formatted(root, settings, program));
        Files.writeString(settings, "\nETCD_DATA_DIR=data\n", StandardOpenOption.APPEND);

        assertThat(layout.runtime()
                        .settings()
                        .writeConfiguration(layout, "", EditScope.EVERYTHING)
                        .orElseThrow()
                        .inspect())
                .isEqualTo(StepState.done());
    }

    @Test
    void everyEditKeepsItsOwnCopy() throws Exception {
        var file = new AdoptedFile(host, program);

        file.write("one".getBytes(StandardCharsets.UTF_8));
        file.write("two".getBytes(StandardCharsets.UTF_8));

        assertThat(program).isExecutable().hasContent("two");
        assertThat(copies()).map(Files::readString).containsExactly("", "one");
    }

    @Test
    void theEditOfAManifestWaitsOutsideOfItsDirectoryWithItsMode() throws Exception {
        Path next = Files.createDirectory(root.resolve("outside")).resolve("next");
        byte[] before = Files.readAllBytes(settings);

        new AdoptedFile(host, settings).writeAs(next, "edited".getBytes(StandardCharsets.UTF_8));

        assertThat(settings).hasBinaryContent(before);
        assertThat(copies()).isEmpty();
        assertThat(next).hasContent("edited");
        assertThat(Files.getPosixFilePermissions(next)).isEqualTo(Files.getPosixFilePermissions(settings));
        assertThat(root.resolve("outside")).isDirectoryContaining("glob:**/etcd.env.before-quorate-*");
    }

    @Test
    void aFileThatAnotherEtcdReadsIsNotEdited() throws Exception {
        unit("events", "EnvironmentFile=-" + settings + "\nExecStart=" + program + " --name events");

        assertThat(joining().inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked ->
                                assertThat(blocked.reason()).startsWith(settings + " is also used by events.service"));
    }

    @Test
    void aBackupJobIsNamedButBlocksNothing() throws Exception {
        Path script = Files.writeString(
                root.resolve("backup"), "#!/bin/sh\n. %s\n%s --version\n".formatted(settings, program));
        unit("backup", "Type=oneshot\nExecStart=" + script);

        assertThat(joining().inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .contains(Change.of(settings + " is also used by backup.service")));
    }

    @Test
    void findsAnotherUserOfTheProgramThroughAWrapperAndALink() throws Exception {
        assertThat(OtherUsers.ofProgram(layout.node())).isEmpty();
        Path link = Files.createSymbolicLink(
                Files.createDirectory(root.resolve("bin")).resolve("etcd"), program);
        unit("events", "ExecStart=" + Files.writeString(root.resolve("start"), "#!/bin/sh\nexec " + link + "\n"));

        assertThat(OtherUsers.ofProgram(layout.node()).orElseThrow().reason())
                .startsWith(program + " is also used by events.service");
    }

    /** Quorate asks for the version in one step while it inspects another. */
    @ParameterizedTest
    @CsvSource({"--version, false", "--name=events, true"})
    void aProcessCountsUnlessItOnlyPrintsTheVersion(String argument, boolean counts) throws Exception {
        String script = "cp /bin/sh \"$0\" && exec \"$0\" -c 'echo; read -r line' \"$1\"";
        Process etcd = new ProcessBuilder("sh", "-c", script, program.toString(), argument).start();
        try {
            assertThat(etcd.getInputStream().read()).isEqualTo('\n');

            assertThat(OtherUsers.ofProgram(layout.node()).isPresent()).isEqualTo(counts);
        } finally {
            etcd.destroy();
        }
    }

    @Test
    void theDataOfAnotherEtcdIsNotMovedWithThatOfTheMember() throws Exception {
        Files.createDirectories(root.resolve("data/member"));
        Path nested = Files.createDirectories(root.resolve("data/events"));
        assertThat(layout.node().runtime().installation().refusalOfSharedData(layout.node()))
                .isEmpty();
        unit("events", "ExecStart=" + program + " --data-dir=" + nested);

        assertThat(layout.node()
                        .runtime()
                        .installation()
                        .refusalOfSharedData(layout.node())
                        .orElseThrow()
                        .reason())
                .startsWith(nested + " is also used by events.service");
    }

    @Test
    void aRemovalKeepsWhatAnotherEtcdUses() throws Exception {
        Path authority = Files.writeString(root.resolve("ca.crt"), "");
        Path tool = Files.writeString(root.resolve("etcdctl"), "");
        unit("events", "ExecStart=" + program + " --trusted-ca-file " + authority);

        for (List<Path> files : List.of(List.of(authority, settings), List.of(program, tool))) {
            Step step = new RemoveMemberFiles(layout.node(), "files", files, List.of());
            step.apply();
            assertThat(step.inspect())
                    .isEqualTo(
                            StepState.done(files.getFirst() + " is also used by events.service, so it is not deleted"));
        }

        assertThat(settings).doesNotExist();
        assertThat(List.of(authority, program, tool)).allMatch(Files::exists);
    }

    @ParameterizedTest
    @CsvSource({"etcd, etcd, 750, true", "root, etcd, 770, true", "root, root, 755, false", "etcd, etcd, 500, false"})
    void anExistingDataDirectoryIsChangedOnlyIfEtcdCannotWriteToIt(
            String user, String group, String mode, boolean stays) {
        FileAccess wanted = FileAccess.PRIVATE_DIRECTORY.withOwner(Optional.of(new FileAccess.Owner("etcd", "etcd")));
        var found = new FileFacts(
                FileFacts.Kind.DIRECTORY, 0, Integer.parseInt(mode, 8), new FileAccess.Owner(user, group));

        assertThat(NodeDirectory.own(root, wanted).asShared().accepts(found)).isEqualTo(stays);
    }

    private Step joining() {
        return layout.withoutData()
                .runtime()
                .settings()
                .writeConfiguration(layout.withoutData(), "", EditScope.ESSENTIALS)
                .orElseThrow();
    }

    private void unit(String name, String lines) throws IOException {
        Files.writeString(root.resolve("units/" + name + ".service"), "[Service]\n" + lines + "\n");
    }

    private List<Path> copies() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            return files.filter(file -> file.toString().contains(".before-quorate-"))
                    .sorted()
                    .toList();
        }
    }
}
