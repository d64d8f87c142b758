package dev.quorate.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.FakeHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdBinariesTest {

    private final FakeHost host = new FakeHost("here");
    private final EtcdBinaries binaries =
            new EtcdBinaries(host, Map.of("PATH", "relative:/usr/local/bin:/usr/bin", "QUORATE_CACHE", "/cache"));

    @Test
    void findsNothingWhereNothingIs() throws Exception {
        assertThat(binaries.find(Optional.empty())).isEmpty();
    }

    @Test
    void takesTheNewestOfThePathAndTheCache() throws Exception {
        etcdAt("/usr/bin", "3.5.16");
        etcdAt("/cache/etcd/3.4.23", "3.4.23");

        assertThat(binaries.find(Optional.empty())).contains(program("/usr/bin", "3.5.16"));

        etcdAt("/cache/etcd/3.5.30", "3.5.30");

        assertThat(binaries.find(Optional.empty())).contains(program("/cache/etcd/3.5.30", "3.5.30"));
    }

    @Test
    void takesTheNewestOfTheCache() throws Exception {
        etcdAt("/cache/etcd/3.5.9", "3.5.9");
        etcdAt("/cache/etcd/3.5.30", "3.5.30");
        host.withDirectory(Path.of("/cache/etcd/.3.6.0.123"), FileAccess.PRIVATE_DIRECTORY);

        assertThat(binaries.find(Optional.empty())).contains(program("/cache/etcd/3.5.30", "3.5.30"));
    }

    @Test
    void takesTheVersionAskedForWhereverItIs() throws Exception {
        etcdAt("/usr/bin", "3.4.23");
        etcdAt("/cache/etcd/3.5.30", "3.5.30");

        assertThat(binaries.find(EtcdVersion.parse("3.5.30"))).contains(program("/cache/etcd/3.5.30", "3.5.30"));
        assertThat(binaries.find(EtcdVersion.parse("3.5.31"))).isEmpty();
    }

    @Test
    void aProgramThatIsNoEtcdIsPassedOver() throws Exception {
        host.withFile(Path.of("/usr/local/bin/etcd"), "script", FileAccess.PROGRAM)
                .answering("/usr/local/bin/etcd --version", 126, "", "cannot execute");
        etcdAt("/usr/bin", "3.4.23");

        assertThat(binaries.find(Optional.empty())).contains(program("/usr/bin", "3.4.23"));
    }

    /** Root may search every directory, so only an ordinary user can see this fail. */
    @Test
    void skipsADirectoryOnThePathThatThisUserMayNotSearch(@TempDir Path directory) throws Exception {
        Path closed = Files.createDirectory(directory.resolve("closed"));
        Files.setPosixFilePermissions(closed, Set.of());
        Path etcd = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho 'etcd Version: 3.5.30'\n");
        Files.setPosixFilePermissions(etcd, PosixFilePermissions.fromString("rwx------"));
        var here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));
        Map<String, String> environment = Map.of("HOME", directory.toString(), "PATH", closed + "/bin:" + directory);

        assertThat(new EtcdBinaries(here, environment).find(Optional.empty()))
                .contains(program(directory.toString(), "3.5.30"));
    }

    private void etcdAt(String directory, String version) {
        host.withDirectory(Path.of(directory), FileAccess.PROGRAM)
                .withFile(Path.of(directory, "etcd"), "elf", FileAccess.PROGRAM)
                .answering(directory + "/etcd --version", "etcd Version: " + version + "\nGit SHA: abc\n");
    }

    private static InstalledEtcd program(String directory, String version) {
        return new InstalledEtcd(
                Path.of(directory, "etcd"), EtcdVersion.parse(version).orElseThrow());
    }
}
