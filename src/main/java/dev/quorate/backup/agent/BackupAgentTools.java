package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.session.StateDirectory;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a backup agent needs.
 *
 * @param client gives the client of the cluster, which is a new one after its certificates were renewed
 * @param cluster its name
 * @param snapshots saves a snapshot and its manifest
 * @param record reads what this machine has recorded about the cluster and its recoveries
 * @param note receives messages for the operator
 */
public record BackupAgentTools(
        Supplier<EtcdClient> client,
        String cluster,
        SnapshotSaving snapshots,
        Supplier<Optional<ClusterRecord>> record,
        StateDirectory stateDirectory,
        AgentClock clock,
        Consumer<String> note) {}
