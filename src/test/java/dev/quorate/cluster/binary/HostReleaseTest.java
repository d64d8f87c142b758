package dev.quorate.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.step.host.FetchBinaries;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.ReleaseMirror;
import dev.quorate.testing.etcd.ReleaseMirror.Mishap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the bundled script against a mirror on loopback. */
class HostReleaseTest {

    private static final EtcdVersion VERSION = new EtcdVersion(3, 5, 30);
    private static final ReleasePlatform LINUX = ReleasePlatform.linux("amd64");
    private static final ReleasePlatform MAC = new ReleasePlatform("darwin", "arm64");
    private static final String DEBIAN = "\177ELF /lib64/ld-linux-x86-64.so.2";

    private final Host here = new LocalHost("here", new Supervisor(Map.of(), Sleeper.real()));
    private final Host host = new FakeHost("etcd1");
    private final List<String> notes = new ArrayList<>();
    private ReleaseMirror mirror;

    @TempDir
    private Path cache;

    @BeforeEach
    void startMirror(@TempDir Path files) throws IOException {
        Tools.require("curl");
        mirror = new ReleaseMirror(files);
    }

    @AfterEach
    void stopMirror() {
        Optional.ofNullable(mirror).ifPresent(ReleaseMirror::close);
    }

    @Test
    void takesTheReleaseDespitePassingErrors() throws Exception {
        mirror.publish("3.5.30", "linux-amd64");
        mirror.failNext(Mishap.UNAVAILABLE, Mishap.BREAKS_OFF);

        assertThat(release().provide("etcd", host))
                .isEqualTo(cache.resolve("etcd/3.5.30/etcd"))
                .content()
                .contains("linux-amd64");
        assertThat(release().downloads("etcd", host)).isFalse();
    }

    @Test
    void prefersTheReleaseToACachedBuildAndLeavesThatAsItIs() throws Exception {
        Path debian = cacheDebiansBuild();
        mirror.publish("3.5.30", "linux-amd64");

        assertThat(release().provide("etcdutl", host)).content().contains("linux-amd64");
        assertThat(release().downloads("etcd", host)).isFalse();
        assertThat(debian).hasContent(DEBIAN);
    }

    @Test
    void asksASilentMirrorOnceAndThenNamesTheCachedBuild() throws Exception {
        Path debian = cacheDebiansBuild();
        mirror.failNext(Mishap.SILENT);
        HostRelease release = release();

        assertThat(release.provide("etcd", host)).isEqualTo(debian);
        release.provide("etcdutl", host);

        assertThat(mirror.requests()).hasSize(1);
        assertThat(release.substitution().orElseThrow()).contains("Debian", "curl: (28)");
    }

    @Test
    void neverUnpacksAnArchiveWithAnotherChecksum() throws Exception {
        Path archive = mirror.publish("3.5.30", "linux-amd64");
        Files.writeString(archive.resolveSibling("SHA256SUMS"), "0".repeat(64) + "  " + archive.getFileName() + "\n");

        assertThatThrownBy(() -> release().provide("etcd", host)).hasMessageContaining("does not match");
        assertThat(cache.resolve("etcd")).isEmptyDirectory();
    }

    @Test
    void aPlanNamesAnotherBuildOnlyIfAHostWouldGetIt() throws Exception {
        cacheDebiansBuild();
        HostRelease offline = binaries(LINUX, "none").release(VERSION, "amd64");
        HostRelease online =
                binaries(LINUX, mirror.url().replace("//", "//ann:secret@")).release(VERSION, "amd64");

        assertThat(new FetchBinaries(online, host, () -> false).inspect())
                .isEqualTo(StepState.done("the hosts have etcd 3.5.30"));
        assertThat(new FetchBinaries(online, host, () -> true).inspect())
                .isInstanceOf(StepState.Needed.class)
                .asString()
                .contains(mirror.url(), "Debian")
                .doesNotContain("secret");
        assertThat(new FetchBinaries(offline, host, () -> true).inspect())
                .isInstanceOf(StepState.Done.class)
                .asString()
                .contains("Debian");
        assertThat(mirror.requests()).isEmpty();
    }

    @Test
    void processesOnThisMachineUseAnyCachedBuildUnlessAMirrorIsSet() throws Exception {
        cacheDebiansBuild();
        Host process = new LocalHost("etcd1", cache, new Supervisor(Map.of(), Sleeper.real()));

        assertThat(binaries(LINUX, "").release(VERSION, "amd64").downloads("etcd", process))
                .isFalse();
        assertThat(release().downloads("etcd", process)).isTrue();
    }

    @Test
    void saysWhyItTakesAnOlderVersion() throws Exception {
        EtcdVersion older = BundledFetch.VERSIONS.get(1);
        mirror.publish(older.toString(), "linux-amd64");

        assertThat(binaries(LINUX, mirror.url())
                        .obtain(Optional.empty(), notes::add)
                        .version())
                .isEqualTo(older);
        assertThat(notes)
                .singleElement()
                .asString()
                .contains(older.toString(), BundledFetch.VERSIONS.getFirst().toString(), "404");
        assertThat(mirror.requests()).doesNotHaveDuplicates();
    }

    @Test
    void aMacKeepsItsOwnBuildApartFromThatOfItsHosts() throws Exception {
        Tools.require("unzip");
        mirror.publish("3.5.30", "linux-arm64");
        mirror.publish("3.5.30", "darwin-arm64");
        EtcdBinaries mac = binaries(MAC, mirror.url());

        assertThat(mac.release(VERSION, "arm64").provide("etcd", host))
                .content()
                .contains("linux-arm64");
        assertThat(mac.obtain(Optional.of(VERSION), notes::add).etcd())
                .content()
                .contains("darwin-arm64");
    }

    @Test
    void aMacFindsTheBuildsOfBothSystemsInAnEarlierCache() throws Exception {
        Path etcd = cacheDebiansBuild();
        EtcdBinaries mac = binaries(MAC, "none");

        assertThat(mac.place(VERSION, "arm64")).isEqualTo(etcd.getParent());
        assertThat(mac.directories()).doesNotContain(etcd.getParent());

        Files.writeString(etcd, "Mach-O");
        assertThat(mac.place(VERSION, "arm64")).isNotEqualTo(etcd.getParent());
        assertThat(mac.directories()).contains(etcd.getParent());
    }

    private Path cacheDebiansBuild() throws IOException {
        Path directory = Files.createDirectories(cache.resolve("etcd/3.5.30"));
        Files.writeString(directory.resolve("etcdutl"), DEBIAN);
        return Files.writeString(directory.resolve("etcd"), DEBIAN);
    }

    private HostRelease release() {
        return binaries(LINUX, mirror.url()).release(VERSION, "amd64");
    }

    private EtcdBinaries binaries(ReleasePlatform platform, String releases) {
        return new EtcdBinaries(
                here, Map.of("QUORATE_CACHE", cache.toString(), "QUORATE_ETCD_RELEASES", releases), platform);
    }
}
