package dev.quorate.change.recovery;

import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.cluster.data.MemberCopy;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.Integrity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A member whose data can still be read. */
public record Survivor(Node node, DataDirectory data) implements MemberCopy {

    /** Those of {@code nodes} that have data. They may run meanwhile. */
    static List<Survivor> among(List<Node> nodes) throws InterruptedException {
        return among(nodes, List.of());
    }

    /** @param earlier what this command has found before it stopped the members */
    static List<Survivor> among(List<Node> nodes, List<Survivor> earlier) throws InterruptedException {
        return ParallelWork.onHosts(nodes, node -> read(node, earlier)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Survivor> read(Node node, List<Survivor> earlier) throws InterruptedException {
        Optional<Survivor> before = earlier.stream()
                .filter(each -> each.member().equals(node.name()))
                .findFirst();
        Optional<DataDirectory> found =
                before.isPresent() ? MemberData.since(before.get().data(), node) : MemberData.of(node);
        return found.map(data -> new Survivor(node, data));
    }

    @Override
    public String member() {
        return node.name();
    }

    @Override
    public boolean beganAlone() {
        return MemberData.beganAlone(node.name(), node.host(), node.data(), data);
    }

    SalvageSource files() {
        return SalvageSource.of(node, data);
    }

    /** What its database has, without the rest of its log; empty if that is large, or will not be used. */
    Optional<ApplicationData> applicationData() throws InterruptedException {
        Optional<Path> rebuilt = data.part().flatMap(UsablePart::rebuilt);
        if (rebuilt.isPresent()) {
            return Optional.of(ApplicationData.of(new SnapshotFile(rebuilt.get())));
        }
        boolean usesOwn = data.part()
                .map(part -> part.usesDatabase() && part.other().isEmpty())
                .orElse(true);
        return usesOwn ? ApplicationData.of(node) : Optional.empty();
    }

    /** What is wrong with its data, or may be. */
    Optional<String> doubt() {
        if (data.startable() && data.integrity() instanceof Integrity.NotChecked(String reason)) {
            return Optional.of(
                    "the database of %s was not checked for damage, because it %s".formatted(member(), reason));
        }
        return data.damage().map(damage -> "the data of %s is damaged: %s".formatted(member(), damage));
    }

    /** Whether its log is undamaged, and all of it is used. */
    boolean hasWholeLog() {
        return data.log().damage().isEmpty()
                && !data.log().torn()
                && data.lastIndex() > 0
                && data.kept().index() == data.lastIndex();
    }

    /** Like {@link #described}, without its name, and without log positions where a revision or the whole log is kept. */
    String kept() {
        return data.part()
                .filter(part -> part.other().isPresent() || !hasWholeLog())
                .map(UsablePart::text)
                .or(this::revision)
                .orElse("");
    }

    /** For example, {@code etcd1 has the data up to revision 795 (log index 812, term 4)}. */
    String described() {
        if (data.part().flatMap(UsablePart::other).isPresent()) {
            return node.name() + " has " + data.part().orElseThrow().text();
        }
        if (data.part().isPresent()) {
            return "%s has %s%s"
                    .formatted(
                            node.name(),
                            data.part().get().text(),
                            revision().map(", with "::concat).orElse(""));
        }
        return "%s has %s (log index %d, term %d)"
                .formatted(
                        node.name(),
                        revision().orElse("the writes in its write-ahead log"),
                        data.lastIndex(),
                        data.lastTerm());
    }

    /** The exact revision is known only after etcd has applied the rest of the log. Empty if all writes are in that rest. */
    private Optional<String> revision() {
        if (data.highestRevision() == data.revision()) {
            return Optional.of("the data up to revision " + data.revision());
        }
        return data.revision() > 1
                ? Optional.of("the data up to at least revision " + data.revision())
                : Optional.empty();
    }
}
