package dev.quorate.cluster.shared;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.LearnedRecord;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The copies of the {@link SharedRecord} on the hosts that were asked. */
public record HostRecords(List<HostRecord> hosts) {

    public static final HostRecords NONE = new HostRecords(List.of());

    public HostRecords {
        hosts = List.copyOf(hosts);
    }

    /** Never fails because of a host. */
    public static HostRecords read(ClusterSpec cluster, List<NodeLayout> members) throws InterruptedException {
        Map<String, Optional<SharedRecord>> parsed = new ConcurrentHashMap<>();
        return new HostRecords(ParallelWork.onHosts(
                members,
                member -> HostRecord.read(
                        member.node(), text -> parsed.computeIfAbsent(text, _ -> parse(text, cluster)))));
    }

    /** Connects to the hosts of the members that are {@code asked}, only to read. */
    public static HostRecords read(ClusterHosts connections, KnownCluster cluster, Predicate<NodeSpec> asked)
            throws InterruptedException {
        try (ClusterHosts.Hosts open = connections.open(cluster.spec())) {
            return read(
                    cluster.spec(),
                    cluster.layouts(member -> new ReadOnlyHost(open.of(member))).stream()
                            .filter(layout -> asked.test(layout.member()))
                            .toList());
        }
    }

    static Optional<SharedRecord> parse(String text, ClusterSpec cluster) {
        return SharedRecordText.parse(text)
                .flatMap(record ->
                        record.files().fromHost(cluster, record.name()).map(record::with))
                .map(SharedRecord::converted);
    }

    public List<SharedRecord> records() {
        return hosts.stream().flatMap(host -> host.record().stream()).toList();
    }

    /** The versions that no host has a later one of. There are several if the record has forked. */
    public List<SharedRecord> latest() {
        List<SharedRecord> all = records().stream().distinct().toList();
        return all.stream()
                .filter(record -> all.stream().noneMatch(other -> other.includes(record) && !record.includes(other)))
                .toList();
    }

    /** The members whose hosts have {@code record}. */
    public List<String> holders(SharedRecord record) {
        return names(host -> host.record()
                .filter(own -> own.id().equals(record.id()) && own.files().equals(record.files()))
                .isPresent());
    }

    /** The removal of the cluster that {@code version} belongs to, if more hosts report it than still have a record of that cluster. */
    Optional<SharedRecord> removalOf(SharedRecord version) {
        List<SharedRecord> removals = hosts.stream()
                .flatMap(host -> host.removal().stream())
                .filter(removal -> removal.includes(version))
                .toList();
        return !removals.isEmpty()
                        && removals.size()
                                > records().stream()
                                        .filter(version::isRelatedTo)
                                        .count()
                ? Optional.of(removals.getFirst())
                : Optional.empty();
    }

    /** The members whose hosts are in {@code state}. */
    public List<String> in(HostRecord.State state) {
        return names(host -> host.state() == state);
    }

    List<String> names(Predicate<HostRecord> chosen) {
        return hosts.stream().filter(chosen).map(host -> host.node().name()).toList();
    }

    /** What has changed on the hosts since the last recorded change. */
    public Optional<RecordedChange> unrecorded() {
        List<String> files = hosts.stream()
                .flatMap(host -> host.changed().keySet().stream().map(path -> described(host, path)))
                .distinct()
                .toList();
        return hosts.stream()
                .flatMap(host -> host.changed().values().stream())
                .max(Comparator.naturalOrder())
                .map(time -> new RecordedChange(
                        time,
                        "",
                        "",
                        "",
                        RecordedChange.Outcome.UNRECORDED,
                        "files were changed on %s without a record (manually, by another tool or by an earlier release of Quorate): %s"
                                .formatted(
                                        String.join(
                                                ", ",
                                                names(host -> !host.changed().isEmpty())),
                                        String.join(", ", files)),
                        Duration.ZERO));
    }

    private static String described(HostRecord host, String path) {
        return path.equals(RecordCopies.file(host.node()).toString()) ? "the recorded members" : path;
    }

    /** All changes that the hosts know of, the latest last. Those of a fork follow one another. */
    public List<RecordedChange> changes() {
        return Stream.concat(
                        latest().stream()
                                .flatMap(record -> record.changes().stream())
                                .distinct(),
                        unrecorded().stream())
                .toList();
    }

    /** @throws OperatorException if a later release has written one of the records */
    public void requireKnownFormat() {
        List<String> newer = in(HostRecord.State.NEWER);
        if (!newer.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the shared record on %s was written by a newer release of Quorate, so this command could undo a change"
                            .formatted(String.join(", ", newer)),
                    "upgrade Quorate on this machine; until then, only repairs are possible");
        }
    }

    /** @throws OperatorException if a host may have a record that cannot be read, and no other host has one */
    public void requireReadable() {
        List<String> unreadable = in(HostRecord.State.UNREADABLE);
        if (unreadable.isEmpty() || !records().isEmpty()) {
            return;
        }
        Failure cause = hosts.stream()
                .filter(host -> host.state() == HostRecord.State.UNREADABLE)
                .flatMap(host -> host.failure().stream())
                .findFirst()
                .orElseThrow();
        throw OperatorException.of(
                cause.exitCode(),
                "cannot read the shared record on %s, so this command could undo a change from another machine: %s"
                        .formatted(String.join(", ", unreadable), cause.what()),
                Hint.repeat(
                        "correct this on one host, and run the command again; until then, only repairs are possible"));
    }

    /** A warning for each reason why records could not be used. */
    public List<String> warnings() {
        return Stream.of(
                        Map.entry(HostRecord.State.DAMAGED, "is damaged; the next change replaces it"),
                        Map.entry(HostRecord.State.NEWER, "was written by a newer release of Quorate, and is ignored"),
                        Map.entry(
                                HostRecord.State.UNREADABLE,
                                "cannot be read, so changes from other machines may go unnoticed"))
                .filter(reason -> !in(reason.getKey()).isEmpty())
                .map(reason -> "warning: the shared record on %s %s"
                        .formatted(String.join(", ", in(reason.getKey())), reason.getValue()))
                .toList();
    }

    /** Gives a copy that was just updated the cluster's ID too, unless that may be from a change that the shared record lacks. */
    public void copyIdentity(KnownCluster cluster) throws InterruptedException {
        if (unrecorded().isEmpty() && !SharedFiles.areOnlyOfRecoveries(cluster.spec())) {
            List<Node> nodes = hosts.stream()
                    .filter(host -> host.record().isPresent())
                    .map(HostRecord::node)
                    .toList();
            LearnedRecord.newest(cluster, nodes)
                    .ifPresent(record -> LearnedRecord.keepIdentity(cluster.clusterDirectory(), record));
        }
    }
}
