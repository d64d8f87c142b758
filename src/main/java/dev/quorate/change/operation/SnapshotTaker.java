package dev.quorate.change.operation;

import dev.quorate.adapter.etcd.EtcdClient;
import java.nio.file.Path;

/** Saves snapshots on this machine. */
@FunctionalInterface
public interface SnapshotTaker {

    /** @param file to write; its directory must exist */
    void save(EtcdClient client, Path file) throws InterruptedException;
}
