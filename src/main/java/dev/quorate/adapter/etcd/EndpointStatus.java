package dev.quorate.adapter.etcd;

import java.util.List;
import java.util.Optional;

/**
 * The status of one member.
 *
 * @param version of the etcd server
 * @param dbSize size of the backend file in bytes
 * @param dbSizeInUse bytes in use within it
 * @param leader id of the leader as this member knows it, 0 for none
 * @param errors problems the member reports, including alarms
 * @param storage details of the storage, which servers report since etcd 3.6
 */
public record EndpointStatus(
        ResponseHeader header,
        String version,
        long dbSize,
        long dbSizeInUse,
        long leader,
        long raftIndex,
        long raftTerm,
        long raftAppliedIndex,
        boolean learner,
        List<String> errors,
        Storage storage) {

    /**
     * The storage of a member.
     *
     * @param version of the storage format; empty if the server does not report it, as before etcd 3.6
     * @param quota maximum size of the backend file in bytes; 0 if the server does not report it
     * @param downgrade state of a downgrade of the cluster; empty if the server does not report it
     */
    public record Storage(String version, long quota, Optional<DowngradeInfo> downgrade) {

        /** For a server that does not report its storage, as before etcd 3.6. */
        public static final Storage UNKNOWN = new Storage("", 0, Optional.empty());

        /** Whether the server reports its storage. */
        public boolean known() {
            return !version.isEmpty() || downgrade.isPresent();
        }
    }

    /** @param target version to downgrade to; empty if no downgrade is enabled */
    public record DowngradeInfo(boolean enabled, String target) {

        public static final DowngradeInfo OFF = new DowngradeInfo(false, "");
    }

    public EndpointStatus {
        errors = List.copyOf(errors);
    }

    /** The status of a server that does not report its storage. */
    public EndpointStatus(
            ResponseHeader header,
            String version,
            long dbSize,
            long dbSizeInUse,
            long leader,
            long raftIndex,
            long raftTerm,
            long raftAppliedIndex,
            boolean learner,
            List<String> errors) {
        this(
                header,
                version,
                dbSize,
                dbSizeInUse,
                leader,
                raftIndex,
                raftTerm,
                raftAppliedIndex,
                learner,
                errors,
                Storage.UNKNOWN);
    }

    /** Maximum size of the backend file in bytes; 0 if the server does not report it. */
    public long dbSizeQuota() {
        return storage.quota();
    }
}
