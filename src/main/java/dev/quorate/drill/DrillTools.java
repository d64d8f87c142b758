package dev.quorate.drill;

import dev.quorate.etcd.EtcdVersion;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.SnapshotTaker;
import dev.quorate.x509.PassphraseSource;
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
