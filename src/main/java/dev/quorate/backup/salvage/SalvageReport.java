package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.format.salvage.OtherLoss;
import dev.quorate.format.salvage.SalvageLoss;
import dev.quorate.format.snapshot.KeyGroups;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the loss of a salvage: a summary for the screen. {@link LossList} has the full list.
 *
 * @param keys how many the result has
 */
public record SalvageReport(SalvageLoss loss, int keys) {
    /** The limit of every result that is made from the files of a member. */
    static final String NO_CHECKSUMS =
            "etcd stores its data without a checksum, so a wrong value, key name or permission is noticed only if the write-ahead log still has the right one";

    /** What is said in place of a report if nothing had to be guessed. */
    private static final String EXACT =
            "the rebuilt database agrees with the log and is exact, except that old values, key names and permissions have no checksum";

    private static final int SHOWN_RANGES = 5;
    private static final int SHOWN_GROUPS = 6;
    private static final int SHOWN_LENGTH = 200;

    /** What is said of the values of a result that was made from {@code data} and has no report. */
    public static String limitOf(DataDirectory data) {
        return data.part().flatMap(UsablePart::rebuilt).isPresent() ? EXACT : NO_CHECKSUMS;
    }

    /** The whole loss in one statement, for a confirmation and for the last line. */
    public String headline() {
        String holes = loss.lostChanges().isEmpty()
                ? "; other keys may be lost with the damaged pages"
                : "; other writes may be lost";
        long omitted = omitted().size();
        return "the salvaged data is not exact: it has %d %s; uncertain: %d%s; known to be missing: %d%s%s"
                .formatted(
                        keys,
                        keys == 1 ? "key" : "keys",
                        loss.uncertain().size(),
                        omitted == 0 ? "" : " (%d of them not in the result)".formatted(omitted),
                        loss.missing().size(),
                        loss.lostKeys().isEmpty() && loss.lostChanges().isEmpty() ? "" : holes,
                        OtherLoss.in(loss).stream()
                                .map(other -> "; " + other.summary())
                                .collect(Collectors.joining()));
    }

    /** A statement on each line. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>(holes(SHOWN_RANGES));
        groups(loss.missing()).ifPresent(groups -> lines.add("keys whose values are lost: " + groups));
        groups(uncertain(true))
                .ifPresent(groups ->
                        lines.add("uncertain keys, which may have a wrong value or may have been deleted: " + groups));
        groups(omitted())
                .ifPresent(groups -> lines.add(
                        "uncertain keys that are not in the result, because they were probably deleted or never written, or you omitted them: "
                                + groups));
        loss.others()
                .forEach(line ->
                        lines.add(line.length() > SHOWN_LENGTH ? line.substring(0, SHOWN_LENGTH) + "..." : line));
        lines.add(NO_CHECKSUMS);
        return lines;
    }

    /** What a command says of a snapshot with this loss. */
    public List<String> warning() {
        String first = "warning: this snapshot was salvaged from a damaged database, and " + headline();
        return Stream.concat(Stream.of(first), summary().stream().map("  "::concat))
                .toList();
    }

    /** The keys that are known by name: the uncertain and the missing ones. */
    public Set<Bytes> named() {
        return Stream.concat(loss.missing().stream(), loss.uncertain().stream().map(SalvageLoss.UncertainKey::key))
                .collect(Collectors.toSet());
    }

    /** The uncertain keys that the result does not have. */
    List<Bytes> omitted() {
        return uncertain(false);
    }

    private List<Bytes> uncertain(boolean kept) {
        return loss.uncertain().stream()
                .filter(key -> (key.revision() != 0) == kept)
                .map(SalvageLoss.UncertainKey::key)
                .toList();
    }

    /** The report of the same result without the uncertain keys that {@code omitted} selects. */
    public SalvageReport omitting(Predicate<Bytes> omitted) {
        return new SalvageReport(
                loss.omitting(omitted),
                keys - (int) uncertain(true).stream().filter(omitted).count());
    }

    public Tree tree() {
        return Tree.fields()
                .put("keys", keys)
                .put("uncertain", loss.uncertain().size())
                .put("omitted", omitted().size())
                .put("missing", loss.missing().size())
                .put("summary", Tree.texts(summary()))
                .build();
    }

    /** What the revisions that are not complete mean for the keys. */
    List<String> holes(int limit) {
        List<String> lines = new ArrayList<>();
        if (!loss.lostKeys().isEmpty()) {
            lines.add("some keys may be missing, and their names are unknown: those whose last write was at "
                    + ranges(loss.lostKeys(), limit));
        }
        if (!loss.lostChanges().isEmpty()) {
            lines.add(
                    "some writes may be lost, so new keys may be missing, updated keys may have an older value, and deleted keys may be back: "
                            + (loss.lostChanges().getFirst().isEverything()
                                    ? "this can affect writes from any time"
                                    : "this affects the writes at " + ranges(loss.lostChanges(), limit)));
        }
        return lines;
    }

    private static String ranges(List<SalvageLoss.Revisions> ranges, int limit) {
        boolean one = ranges.size() == 1
                && ranges.getFirst().first() == ranges.getFirst().last();
        String first =
                ranges.stream().limit(limit).map(SalvageLoss.Revisions::text).collect(Collectors.joining(", "));
        return (one ? "revision " : "revisions ")
                + first
                + (ranges.size() > limit ? " and %d more ranges".formatted(ranges.size() - limit) : "");
    }

    private static Optional<String> groups(List<Bytes> names) {
        Map<String, Long> counts = names.stream()
                .collect(Collectors.groupingBy(SalvageReport::group, TreeMap::new, Collectors.counting()));
        String largest = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(SHOWN_GROUPS)
                .map(group -> "%s (%d)".formatted(group.getKey(), group.getValue()))
                .collect(Collectors.joining(", "));
        String rest = counts.size() > SHOWN_GROUPS ? " and %d more groups".formatted(counts.size() - SHOWN_GROUPS) : "";
        return Optional.of(largest + rest).filter(_ -> !names.isEmpty());
    }

    /** The prefix of {@code key}, or for Kubernetes its kind and namespace. */
    static String group(Bytes key) {
        List<String> parts = List.of(key.text().split("/", -1));
        if (!key.text().startsWith(KubeValue.REGISTRY) || parts.size() < 4) {
            Bytes prefix = KeyGroups.prefix(key, 2);
            return prefix.isEmpty() ? "without a prefix" : Quoting.of(prefix.unsafeArray());
        }
        // Custom resources begin with their API group, and services with a word that says which part of them it is.
        boolean twoParts =
                parts.size() > 4 && (parts.get(2).contains(".") || parts.get(2).equals("services"));
        int namespace = twoParts ? 4 : 3;
        return Quoting.of(String.join("/", parts.subList(2, namespace)))
                + (parts.size() > namespace + 1 ? " in " + Quoting.of(parts.get(namespace)) : "");
    }
}
