package dev.quorate.adapter.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real scripts, with a unit directory that is a symbolic link, and with tools that differ from Debian's. */
class UnusualHostScriptsTest {

    @TempDir
    private Path directory;

    private Path real;
    private Path linked;

    /** systemd reports files by their real paths. */
    @BeforeEach
    void hasLinkedUnitDirectory() throws IOException {
        real = Files.createDirectories(directory.resolve("store/overrides")).getParent();
        Files.createSymbolicLink(real.resolve("etcd.service.d"), real.resolve("overrides"));
        linked = Files.createSymbolicLink(directory.resolve("system"), real);
        Files.writeString(real.resolve("etcd.service"), "[Service]\n");
        Files.writeString(real.resolve("overrides/data.conf"), "guard\n");
        install(
                "systemctl",
                "echo FragmentPath=%s/etcd.service; echo DropInPaths=%<s/overrides/data.conf".formatted(real));
    }

    @Test
    void findsTheStartGuardUnderItsRealPath() throws Exception {
        Path dropIn = linked.resolve("etcd.service.d/data.conf");

        assertThat(run("show-start-guard", directory, "etcd.service", dropIn, "guard", "new"))
                .containsExactly("guarded");
    }

    @Test
    void aStartGuardThatSystemdHasNotLoadedDoesNotCount() throws Exception {
        Path dropIn = Files.writeString(linked.resolve("etcd.service.d/other.conf"), "guard\n");

        assertThat(run("show-start-guard", directory, "etcd.service", dropIn, "guard", "new"))
                .isEmpty();
    }

    @Test
    void showsTheFilesOfAUnitByThePathsThatWereAskedFor() throws Exception {
        Path dropIns = linked.resolve("etcd.service.d");

        assertThat(run("show-unit", "etcd.service", dropIns, linked.resolve("etcd.service")))
                .containsExactlyInAnyOrder(
                        "FragmentPath=" + linked.resolve("etcd.service"),
                        "DropInPaths=" + dropIns.resolve("data.conf"),
                        "OnDisk=" + dropIns.resolve("data.conf"));
    }

    @Test
    void showsAnotherUnitFileByItsOwnPath() throws Exception {
        Path other = Files.writeString(directory.resolve("etcd.service"), "[Service]\n");

        assertThat(run("show-unit", "etcd.service", linked.resolve("etcd.service.d"), other))
                .contains("FragmentPath=" + real.resolve("etcd.service"));
    }

    @Test
    void findsAnUnmountedDiskWhoseMountPointIsALink() throws Exception {
        install("findmnt", "[ \"$1\" != --fstab ] || echo " + linked);

        assertThat(run("inspect-storage", "", linked.resolve("etcd"))).containsExactly("unmounted " + linked);
    }

    /** The program {@code test} of uutils ignores supplementary groups and access control lists. */
    @Test
    void permissionsAreNotJudgedByTheProgramTest() throws Exception {
        install("test", "exit 1");
        install("chroot", "while [ \"$1\" != / ]; do shift; done; shift; exec env \"$@\"");

        assertThat(run("check-start", "daemon", false, 0, "", "", "settings", real.resolve("etcd.service")))
                .isEmpty();
        assertThat(run("inspect-storage", "daemon", linked)).noneMatch(line -> line.startsWith("closed"));
        assertThat(run("inspect-log-parent", "daemon", real.resolve("wal"))).containsExactly("writable");
    }

    @Test
    void theSourceOfACredentialNeedNotBeReadableByEtcd() throws Exception {
        install("chroot", "case $* in *' true') ;; *) exit 1 ;; esac");
        Path key = real.resolve("etcd.service");

        assertThat(run("check-start", "daemon", false, 0, "", "", "key", key)).isNotEmpty();
        assertThat(run("check-start", "daemon", false, 0, "", "", "credential", key, "key", key))
                .isEmpty();
    }

    @Test
    void findsAWorkingDirectoryThatEtcdCannotEnter() throws Exception {
        install("systemctl", "echo WorkingDirectory=" + real);
        install("chroot", "exit 0");
        assertThat(run("check-start", "daemon", false, 0, "", "", "working-directory", "etcd"))
                .isEmpty();

        install("chroot", "case $* in *" + real + "*) exit 1 ;; esac");
        assertThat(run("check-start", "daemon", false, 0, "", "", "working-directory", "etcd"))
                .containsExactly("closed " + real);
    }

    /** A member that fails at every start listens for a moment each time. */
    @Test
    void aListenerThatHasEndedIsNotListed() throws Exception {
        install("find", "echo /proc/%d/fd/3".formatted(Integer.MAX_VALUE));

        assertThat(run("listening-processes", 1)).isEmpty();
    }

    /** Linux gives the same local port to connections with different destinations. */
    @Test
    void aClientIsNotMistakenForAnotherUserOfItsPort() throws Exception {
        install("etcd_writing", "echo 7");
        install("sockets_beside", """
            echo '0 0 127.0.0.1:2379 127.0.0.1:40000 users:(("etcd",pid=7,fd=9))'
            echo '0 0 127.0.0.1:40000 127.0.0.1:2379 users:(("patroni",pid=1,fd=9))'
                echo '0 0 127.0.0.1:2379 127.0.0.1:40004 users:(("etcd",pid=7,fd=13))'
                echo '0 0 127.0.0.1:40004 127.0.0.1:2379 users:(("sshd-session",pid=2,fd=9))'
                echo '0 0 127.0.0.1:2379 127.0.0.1:40006 users:(("etcd",pid=7,fd=14))'
                echo '0 0 127.0.0.1:40006 127.0.0.1:2379 users:(("cat",pid=99999999,fd=0))'
            echo '0 0 127.0.0.1:40000 127.0.0.1:5432 users:(("psql",pid=9,fd=9))'
            echo '0 0 127.0.0.1:40000 127.0.0.2:2380 users:(("etcd",pid=7,fd=10))'
            echo '0 0 [::ffff:127.0.0.1]:2379 [::ffff:127.0.0.1]:40002 users:(("etcd",pid=7,fd=11))'
            echo '0 0 127.0.0.1:40002 127.0.0.1:2379 users:(("etcd",pid=7,fd=12))'
            """);

        assertThat(run("list-clients", 7, real, 2379)).containsExactly("client 127.0.0.1 40000 patroni");
    }

    @Test
    void listsTheClientsOfAMemberWhoseDataIsYetToBeMoved() throws Exception {
        install("etcd_writing", "true");
        install("processes_named", "echo 7; echo 70");
        install("sockets_beside", """
            echo '0 0 10.0.0.1:2379 10.0.0.7:40000 users:(("etcd",pid=7,fd=9))'
            echo '0 0 10.0.0.2:2379 10.0.0.8:40000 users:(("etcd",pid=70,fd=9))'
            """);

        assertThat(run("list-clients", 7, "/new", 2379)).containsExactly("client 10.0.0.7 40000 ");
        assertThat(run("list-clients", 0, "/new", 2379)).isEmpty();
    }

    @Test
    void aTunnelIsNoProgramToRestart() throws Exception {
        install("processes_named", "true");
        install("ss", """
            echo '0 0 127.0.0.1:40000 127.0.0.1:2379 users:(("sshd",pid=0,fd=9))'
            echo '0 0 127.0.0.1:40001 127.0.0.1:2379 users:(("sshd-session",pid=0,fd=9))'
            echo '0 0 127.0.0.1:40002 127.0.0.1:2379 users:(("shop",pid=0,fd=9))'
            """);

        assertThat(run("cluster-clients", 2379)).containsExactly("shop");
    }

    @Test
    void tellsAForbiddenProgramFromOneThatCannotBeTried() throws Exception {
        Object[] query = {"daemon", false, 0, "", "", "program", "/bin/true"};

        install("chroot", "case $* in *--version) exit 126 ;; esac");
        assertThat(run("check-start", query)).containsExactly("forbidden /bin/true");

        install("chroot", "exit 125");
        assertThat(run("check-start", query)).singleElement().asString().startsWith("unchecked ");
    }

    private void install(String tool, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(tool), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private List<String> run(String script, Object... arguments) throws IOException {
        Stream<String> shell =
                Stream.of("sh", "-c", ShellScript.file(script, "test").text(), "sh");
        var builder = new ProcessBuilder(
                        Stream.concat(shell, Stream.of(arguments).map(String::valueOf))
                                .toList())
                .redirectErrorStream(true);
        builder.environment().merge("PATH", directory.toString(), (path, own) -> own + ":" + path);
        try (BufferedReader output = builder.start().inputReader(StandardCharsets.UTF_8)) {
            return output.lines().toList();
        }
    }
}
