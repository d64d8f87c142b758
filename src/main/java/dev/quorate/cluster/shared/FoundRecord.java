package dev.quorate.cluster.shared;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SpecWriter;
import java.util.Comparator;
import java.util.Optional;

/**
 * The record on the hosts of a cluster that adoption has found. What adoption has read says which hosts are asked, how this machine logs
 * in to them, and whether the record still describes them.
 */
public record FoundRecord(ClusterSpec found, HostRecords hosts, SharedRecord record) {

    /**
     * Empty if no host has a usable record. Of a fork that cannot be merged, this is the version that most hosts have. The others stay unseen, so the operator
     * must choose before the first change.
     */
    public static Optional<FoundRecord> of(ClusterSpec found, HostRecords hosts) {
        return SharedRecord.merged(hosts.latest())
                .or(() -> hosts.latest().stream()
                        .max(Comparator.comparingInt(
                                record -> hosts.holders(record).size())))
                .map(record -> new FoundRecord(found, hosts, record));
    }

    /** The recorded cluster file, for this machine and under {@code name}; empty if the hosts no longer match it. */
    public Optional<PortableFile> file(String name) {
        var own = new PortableFile(SpecWriter.write(found.named(name), ""));
        return record.files()
                .clusterFile()
                .filter(file -> record.files().hasUnfinishedOperation()
                        || describesHosts(file.document().spec()))
                .map(file -> file.withLocalOf(own))
                .filter(file -> file.document().faults().isEmpty());
    }

    /** If Quorate has built the cluster, a minority that differs is damage, which the file helps to repair. Other tools may change theirs at any time. */
    private boolean describesHosts(ClusterSpec recorded) {
        int redefined = hosts.names(HostRecord::isRedefined).size();
        return (record.files().isAdopted()
                        ? redefined == 0
                        : redefined * 2 <= hosts.records().size())
                && found.members().stream()
                        .allMatch(member -> recorded.member(member.name()).isPresent());
    }
}
