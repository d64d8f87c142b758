package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.home.KnownCluster;
import java.util.function.BiFunction;

/**
 * What drills need from other features and from the operator.
 *
 * @param withNewestRelease returns a cluster with the newest available patch release of another version, only in memory
 * @param passphrases for the CA's key, if it is encrypted
 */
record DrillTools(
        SnapshotTaker snapshots,
        BiFunction<KnownCluster, EtcdVersion, KnownCluster> withNewestRelease,
        PassphraseSource passphrases) {}
