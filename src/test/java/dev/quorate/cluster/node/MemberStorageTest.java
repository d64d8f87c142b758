package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.LocalService;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.PurgeData;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberStorageTest {

    @TempDir
    private Path directory;

    @Test
    void staysOnTheFileSystemThatASymbolicLinkLeadsTo() throws Exception {
        Path disk = Files.createDirectory(directory.toRealPath().resolve("disk"));
        Path link = Files.createSymbolicLink(directory.resolve("etcd"), disk);
        Host host = new LocalHost("etcd1", stoppedEtcd());

        Node node = TestNode.on(host, link);

        assertThat(MemberStorage.of(node, "now"))
                .containsExactly(new MemberStorage(node, disk, MemberStorage.Kind.LINKED, "now"));
    }

    @Test
    void movesTheDataBehindALinkAsideAndKeepsTheLinkUsable() throws Exception {
        Node node = linkedNode();

        MemberStorage.filled(node, "now").getFirst().park();

        assertThat(directory.resolve("disk.parked-now/member/db")).hasContent("keys");
        assertThat(directory.resolve("etcd")).isSymbolicLink().isDirectoryContaining("glob:**/lost+found");
        assertThat(MemberStorage.filled(node, "later")).isEmpty();
    }

    @Test
    void purgesTheDataBehindALinkAndNotTheLink() throws Exception {
        MemberStorage.of(linkedNode(), "now").getFirst().purge();

        assertThat(directory.resolve("disk/member")).doesNotExist();
        assertThat(directory.resolve("etcd")).isSymbolicLink().isDirectoryContaining("glob:**/lost+found");
    }

    @Test
    void findsLinksThatLeadNowhereOrOutOfTheData() throws Exception {
        Node node = linkedNode();
        assertThat(StorageProblem.of(node)).isEmpty();

        Path log = Files.createSymbolicLink(directory.toRealPath().resolve("disk/member/wal"), directory);
        assertThat(StorageProblem.of(node))
                .containsExactly(new StorageProblem(StorageProblem.Kind.LINK_INSIDE, log.toString()));

        Files.move(directory.resolve("disk"), directory.resolve("unmounted"));
        assertThat(StorageProblem.of(node))
                .containsExactly(new StorageProblem(
                        StorageProblem.Kind.DANGLING, node.dataDirectory().toString()));
    }

    @Test
    void dataOnAMissingDiskIsNotReportedAsGone() throws Exception {
        Node node = linkedNode();
        Files.move(directory.resolve("disk"), directory.resolve("unmounted"));

        assertThat(List.of(new PurgeData(node).inspect(), new MoveDataAside(node, "now").inspect()))
                .containsOnly(StepState.blocked(
                        node.dataDirectory() + " is a symbolic link to a directory that does not exist",
                        "mount the disk that the link points to, or correct the link"));
    }

    @Test
    void aLogThatALinkLeadsIntoTheDataDirectoryIsMovedWithIt() throws Exception {
        Path data = Files.createDirectories(directory.resolve("etcd"));
        Path link = Files.createSymbolicLink(directory.resolve("linked"), data);
        Node node = TestNode.on(
                new LocalHost("etcd1", stoppedEtcd()),
                NodeSettings.NONE.with(Setting.DATA_DIR, data).with(Setting.WAL_DIR, link.resolve("wal")));

        assertThat(MemberStorage.of(node, "now"))
                .extracting(MemberStorage::path)
                .containsExactly(data);
        assertThat(MemberStorage.logInData(node)).contains(Path.of("wal"));
    }

    @Test
    void filesThatTheMemberNeedsStayInItsDataDirectory() throws Exception {
        Path data = Files.createDirectories(directory.resolve("etcd"));
        Files.createDirectories(data.resolve("member"));
        Path key =
                Files.writeString(Files.createDirectories(data.resolve("pki")).resolve("server.key"), "key");
        Node node = TestNode.on(
                new LocalHost("etcd1", stoppedEtcd()),
                NodeSettings.NONE.with(Setting.DATA_DIR, data).with(Setting.KEY_FILE, key));

        new MoveDataAside(node, "now").apply();

        assertThat(key).hasContent("key");
        assertThat(data.resolve("member")).doesNotExist();
        assertThat(directory.resolve("etcd.parked-now/member")).isDirectory();
    }

    @Test
    void aProcessOfThisMachineHasNoDataMovedOutsideOfItsDirectory() throws Exception {
        Path disk = linkedNode().dataDirectory().toRealPath();
        Path root = Files.createDirectory(directory.toRealPath().resolve("etcd1"));
        Host host = new LocalHost("etcd1", root, stoppedEtcd());
        Node node = TestNode.on(host, Files.createSymbolicLink(root.resolve("etcd"), disk));

        assertThat(new MoveDataAside(node, "now").inspect())
                .isEqualTo(StepState.blocked(
                        disk + " is outside the member's directory, and Quorate changes nothing outside that directory",
                        "move the data into the member's directory"));
    }

    private Node linkedNode() throws IOException {
        Path disk = directory.toRealPath().resolve("disk");
        Files.createDirectories(disk.resolve("lost+found"));
        Files.writeString(Files.createDirectories(disk.resolve("member")).resolve("db"), "keys");
        Host host = new LocalHost("etcd1", stoppedEtcd());
        return TestNode.on(host, Files.createSymbolicLink(directory.resolve("etcd"), disk));
    }

    private Supervisor stoppedEtcd() {
        return new Supervisor(
                Map.of(
                        "etcd.service",
                        new LocalService(
                                List.of("etcd"), directory.resolve("none.log"), directory.resolve("none.process"))),
                Sleeper.real());
    }
}
