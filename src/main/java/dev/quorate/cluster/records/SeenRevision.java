package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.records.RevisionRecord.Break;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.SizeLog;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ID, the highest revision and the highest raft term that this machine has seen of a cluster since it got its present data. They are
 * kept by context: unrelated clusters that were started with etcd's defaults have the same ID.
 */
public record SeenRevision(ClusterDirectory cluster) {

    /** The term and the mark are optional. */
    private static final Pattern LINE = Pattern.compile("(\\d{1,18})(?: (\\d{1,18})(?: (fell|hidden))?)?");

    /** @param mark whether a lower revision was seen since */
    private record Entry(JournalFile file, Instant time, long revision, long term, Break mark) {

        RevisionRecord record(Break found) {
            return new RevisionRecord(file.path(), time, revision, true, found);
        }

        String line(Break found) {
            return revision + " " + term
                    + (found == Break.NONE ? "" : " " + found.name().toLowerCase(Locale.ROOT)) + "\n";
        }
    }

    /**
     * The record, if the cluster of {@code header} does not continue it: its revision is lower, or there is a {@link Break}.
     *
     * @param asked before the member was asked; another console may have recorded a higher revision since
     */
    public Optional<RevisionRecord> contradicting(ResponseHeader header, Instant asked) {
        return latest(header)
                .filter(seen -> seen.time().isBefore(asked))
                .map(seen -> seen.record(breakAfter(seen, header)))
                .filter(seen -> seen.revision() > header.revision() || seen.broken() != Break.NONE);
    }

    /**
     * The record that {@code leader} contradicts, or else the highest revision since the cluster got its present data.
     *
     * @param sizes of the cluster, which have its revisions too
     */
    public Optional<RevisionRecord> highest(Optional<ResponseHeader> leader, List<SizeLog.Entry> sizes, Instant asked) {
        return leader.flatMap(header -> contradicting(header, asked))
                .or(() -> RevisionRecord.of(cluster).map(record -> record.highest(sizes, asked)));
    }

    /** Whether the cluster has ever been seen with a leader. */
    public boolean exists() {
        return !cluster.keys(StateFile.SEEN_REVISION).isEmpty();
    }

    /** The revision on record for the cluster with this ID. */
    public Optional<RevisionRecord> of(long clusterId) {
        return read(clusterId).map(seen -> seen.record(Break.NONE));
    }

    /** Records {@code header}, if it continues the record and adds to it. */
    public void raiseTo(ResponseHeader header) {
        boolean adds = latest(header)
                .map(seen -> breakAfter(seen, header) == Break.NONE
                        && header.revision() >= seen.revision()
                        && (header.revision() > seen.revision() || header.raftTerm() > seen.term()))
                .orElse(true);
        if (adds) {
            file(header.clusterId()).write(header.revision() + " " + header.raftTerm() + "\n");
        }
    }

    /** Records what the leader has reported, if there is a quorum and no split. */
    public void raiseTo(ClusterState state) {
        if (state.quorum() && state.split().isEmpty()) {
            state.leader().flatMap(MemberState::status).ifPresent(leader -> raiseTo(leader.header()));
        }
    }

    /** Asks the cluster, for a command that has not done so. A cluster that does not answer leaves the record as it is. */
    public void update(EtcdClientFactory clients, Supplier<EtcdSettings> connection) throws InterruptedException {
        if (RevisionRecord.of(cluster).isEmpty()) {
            return;
        }
        try {
            EtcdSettings settings = connection.get();
            try (EtcdClient client = clients.connect(settings)) {
                raiseTo(ClusterProbe.require(client, settings.timeouts()));
            }
        } catch (OperatorException e) {
            // The cluster is down, or this machine cannot connect to it. The next status reports that.
            Tolerated.failure("ask the cluster for its revision", e);
        }
    }

    /** Records that the leader had less than {@code earlier}, so that new writes cannot hide the loss. */
    public void markFallen(RevisionRecord earlier) {
        if (behind(earlier).filter(entry -> entry.mark() == Break.NONE).isPresent()) {
            mark(earlier, Break.FELL, MissingDisks.NONE);
        }
    }

    /** Replaces what is on record about a loss since {@code earlier}. */
    public void mark(RevisionRecord earlier, Break found, MissingDisks disks) {
        behind(earlier).ifPresent(seen -> {
            disks.write(cluster);
            seen.file().write(seen.line(found), seen.time());
        });
    }

    private static Optional<Entry> behind(RevisionRecord record) {
        return record.exact() ? in(new JournalFile(StateFile.SEEN_REVISION, record.file())) : Optional.empty();
    }

    /** Only for a cluster that was built or adopted here; elsewhere, the operator restores it with other tools. */
    private Break breakAfter(Entry seen, ResponseHeader header) {
        if (seen.mark() != Break.NONE) {
            return seen.mark();
        }
        if (RevisionRecord.of(cluster).isEmpty()) {
            return Break.NONE;
        }
        if (seen.file().equals(file(header.clusterId()))) {
            return header.raftTerm() < seen.term() ? Break.LOWER_TERM : Break.NONE;
        }
        return recordedId().equals(Optional.of(header.clusterId())) ? Break.NONE : Break.OTHER_ID;
    }

    private Optional<Long> recordedId() {
        return RecordCopies.in(cluster).map(ClusterRecord::clusterId);
    }

    /** A restore with other tools, or an empty start with other settings, changes the ID. Then the last ID on record counts. */
    private Optional<Entry> latest(ResponseHeader header) {
        return read(header.clusterId())
                .or(() -> recordedId().flatMap(this::read))
                .or(this::underLastId);
    }

    /** Empty for a context without a cluster file, which may have been pointed at another cluster since. */
    private Optional<Entry> underLastId() {
        return RevisionRecord.of(cluster)
                .flatMap(data -> cluster.files(StateFile.SEEN_REVISION).stream()
                        .flatMap(file -> in(file).stream())
                        .filter(seen -> !seen.time().isBefore(data.time()))
                        .max(Comparator.comparing(Entry::time)));
    }

    private Optional<Entry> read(long clusterId) {
        Instant since = RevisionRecord.of(cluster).map(RevisionRecord::time).orElse(Instant.MIN);
        return in(file(clusterId)).filter(seen -> !seen.time().isBefore(since));
    }

    private static Optional<Entry> in(JournalFile file) {
        if (!(file.read(text -> Optional.of(LINE.matcher(text.strip())).filter(Matcher::matches))
                instanceof Stored.Present<Matcher>(Matcher line, Instant written))) {
            return Optional.empty();
        }
        return Optional.of(new Entry(
                file,
                written,
                Long.parseLong(line.group(1)),
                line.group(2) == null ? 0 : Long.parseLong(line.group(2)),
                line.group(3) == null ? Break.NONE : Break.valueOf(line.group(3).toUpperCase(Locale.ROOT))));
    }

    private JournalFile file(long clusterId) {
        return cluster.state(StateFile.SEEN_REVISION, Long.toHexString(clusterId));
    }
}
