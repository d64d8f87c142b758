package dev.quorate.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters that a release left with a draft, or after the first member of a change. No other test uses their loopback networks. */
@Tag("long")
class StoredChangesIT {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2", "etcd3");
    private static final String CONFIGURATION = "etc/etcd/etcd.conf.yml";

    @TempDir
    private Path home;

    private String cluster = "";

    @AfterEach
    void stop() {
        SandboxProcesses.endAllBelow(home);
    }

    @ParameterizedTest
    @CsvSource({
        "EIGHTH, changing, snapshot-count: 70000",
        "NINTH, changing, snapshot-count: 70000",
        "EIGHTH, moving, .3:2390"
    })
    void aChangeOfSettingsIsFinished(Release release, String name, String setting) throws IOException {
        createData(release, name);
        if (name.equals("moving")) {
            run("member update etcd1 --peer-urls http://127.1.3.1:2390 --yes");
        }
        restart();

        run("cluster resume --yes");

        assertThat(MEMBERS)
                .allSatisfy(member -> assertThat(root(member).resolve(CONFIGURATION))
                        .content()
                        .contains(setting));
        assertFinished();
    }

    @Test
    void anUpgradeIsFinished() throws IOException {
        createData(Release.EIGHTH, "upgrading");
        install("etcd1", EtcdBinaries.V3_6);
        restart();

        run("cluster upgrade 3.6.16 --soak 0s --yes");

        assertThat(run("endpoint status")).contains("3.6.16").doesNotContain("3.5.30");
        assertFinished();
    }

    /** The eighth has also published the draft in the shared record. */
    @ParameterizedTest
    @CsvSource({"EIGHTH", "NINTH"})
    void aDraftStaysADraft(Release release) throws IOException {
        createData(release, "drafted");
        restart();

        run("member replace etcd3 --yes");

        assertThat(root("etcd3").resolve(CONFIGURATION)).content().doesNotContain("max-request-bytes");
        assertThat(run("endpoint status")).contains("3.5.30").doesNotContain("3.6.16");
        assertThat(home.resolve("clusters/drafted/cluster.yaml")).content().contains("3.6.16", "max-request-bytes");
    }

    private void assertFinished() {
        run("cluster drift");
        assertThat(UnfinishedOperations.of(
                        new ClusterDirectory(home.resolve("clusters").resolve(cluster))))
                .isEmpty();
        assertThat(run("get greeting")).isEqualTo("greeting\nhello\n");
    }

    /** With the first peer URLs, etcd derives the stored IDs. */
    private void createData(Release release, String name) throws IOException {
        cluster = name;
        release.copyHome(home, UnaryOperator.identity());
        List<LoggedProcess> members = new ArrayList<>();
        for (String member : MEMBERS) {
            install(member, EtcdBinaries.V3_5);
            Files.setPosixFilePermissions(
                    root(member).resolve("etc/etcd"), PosixFilePermissions.fromString("rwxr-xr-x"));
            Path first = Files.writeString(
                    root(member).resolve("first-start.yaml"),
                    Files.readString(root(member).resolve(CONFIGURATION))
                            .replace("state: existing", "state: new")
                            .replace(":2390", ":2380"));
            members.add(LoggedProcess.start(
                    new ProcessBuilder(
                            EtcdBinaries.etcd(EtcdBinaries.V3_5).toString(), "--config-file", first.toString()),
                    root(member).resolve("log")));
        }
        run("use " + name);
        LoggedProcess.await("three healthy members", members)
                .until(() -> program().run("endpoint", "health").status() == 0);
        program().scriptSucceeds("put greeting hello; put second write; put third write");
    }

    private void install(String member, String version) throws IOException {
        Path programs = Files.createDirectories(root(member).resolve("usr/local/bin"));
        for (String name : List.of("etcd", "etcdctl", "etcdutl")) {
            Files.copy(
                    EtcdBinaries.etcd(version).resolveSibling(name),
                    programs.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void restart() {
        stop();
        run("cluster up --start-only --yes");
    }

    private Path root(String member) {
        return home.resolve("clusters").resolve(cluster).resolve("members").resolve(member);
    }

    private String run(String command) {
        return program().commandSucceeds(command).output();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
