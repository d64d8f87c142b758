package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.session.QuorateHome;
import java.time.Clock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a follower needs.
 *
 * @param client gives the client of the cluster, which is a new one after its certificates were renewed
 * @param cluster its name
 * @param snapshots saves a snapshot and its manifest
 * @param note receives messages for the operator
 */
record FollowerTools(
        Supplier<EtcdClient> client,
        String cluster,
        SnapshotSaving snapshots,
        QuorateHome home,
        Clock clock,
        Consumer<String> note) {}
