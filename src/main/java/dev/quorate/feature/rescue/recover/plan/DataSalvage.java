package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.salvage.SalvageTools;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a {@link LogReplay} on the host of a member, with the programs of that member. */
record DataSalvage(Survivor survivor, HostRestoreTools tools) implements SalvageTools {

    static final Duration LIMIT = LogReplay.TIMEOUT;

    static final ShellScript COPY = LogReplay.COPY;

    LogReplay replay() throws InterruptedException {
        return new LogReplay(survivor.files(), workDirectory(survivor.node()), this);
    }

    /** For undamaged data. */
    VerifiedSnapshot saveTo(Path file) throws InterruptedException {
        return replay().saveUndamagedTo(file);
    }

    static Path workDirectory(Node node) throws InterruptedException {
        return MemberStorage.workDirectory(node);
    }

    static void applyLog(Node node, Path directory, HostRestoreTools tools) throws InterruptedException {
        LogReplay.applyLog(node.host(), tools.etcd(node, directory), directory);
    }

    void commit(Host host, Path log) throws InterruptedException {
        LogReplay.commit(host, survivor.data(), log);
    }

    @Override
    public EtcdVersion version() {
        return survivor.node().program().version();
    }

    @Override
    public Path etcd(Path directory) throws InterruptedException {
        return tools.etcd(survivor.node(), directory);
    }

    @Override
    public RestoreTool restoreTool(Path directory) throws InterruptedException {
        return tools.on(survivor.node(), directory);
    }
}
