package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.cluster.home.KnownCluster;
import java.util.function.BiFunction;

/**
 * What drills need from other features and from the operator.
 *
 * @param withVersion returns a cluster with another version of etcd, only in memory
 * @param passphrases for the CA's key, if it is encrypted
 */
record DrillTools(
        SnapshotTaker snapshots,
        BiFunction<KnownCluster, EtcdVersion, KnownCluster> withVersion,
        PassphraseSource passphrases) {}
