package dev.quorate.change.recovery;

import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.NodeSpec;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words of the line that began a recovery. New hosts are not among them: they are in the cluster file by then.
 *
 * @param snapshot the absolute path of the file to restore, or the location of a {@link RemoteSnapshot}; empty for {@code force-new-cluster}
 * @param from the member whose data is copied, if the operator has chosen it
 * @param inPlace the member whose original data is used
 * @param bump amount to add to the newest revision
 * @param without names of the members that are left out
 */
public record RecoveryRequest(
        Optional<Path> snapshot, Optional<String> from, Optional<String> inPlace, long bump, Set<String> without) {
    public static final long DEFAULT_BUMP = 1_000_000_000L;

    /** @throws IllegalArgumentException if {@code lines} are not those of {@link #text} */
    static RecoveryRequest parse(List<String> lines) {
        return new RecoveryRequest(
                unlessEmpty(lines.getFirst()).map(path -> Path.of(URLDecoder.decode(path, StandardCharsets.UTF_8))),
                unlessEmpty(lines.get(1)),
                unlessEmpty(lines.get(2)),
                Long.parseLong(lines.get(3)),
                unlessEmpty(lines.get(4)).map(names -> Set.of(names.split(" "))).orElse(Set.of()));
    }

    private static Optional<String> unlessEmpty(String line) {
        return Optional.of(line).filter(text -> !text.isEmpty());
    }

    /** Whether a command could have had these words. The names are not quoted in {@link #line}. */
    boolean isWellFormed() {
        return bump >= 0
                && bump <= Long.MAX_VALUE / 2
                && Stream.of(from.stream(), inPlace.stream(), without.stream())
                        .flatMap(names -> names)
                        .allMatch(NodeSpec::isValidName);
    }

    RecoveryRequest withSnapshot(Path location) {
        return new RecoveryRequest(Optional.of(location), from, inPlace, bump, without);
    }

    boolean isRemote() {
        return snapshot.filter(path -> !path.isAbsolute()).isPresent();
    }

    /** Five lines, whatever characters the path has. */
    String text() {
        return String.join(
                        "\n",
                        snapshot.map(path -> URLEncoder.encode(path.toString(), StandardCharsets.UTF_8))
                                .orElse(""),
                        from.orElse(""),
                        inPlace.orElse(""),
                        Long.toString(bump),
                        String.join(" ", new TreeSet<>(without)))
                + "\n";
    }

    /** The line to type, without the name of the cluster. */
    String line() {
        return snapshot.map(file -> RestoreCluster.NAME + " " + Quoting.of(file.toString()))
                        .orElse(ForceNewCluster.subject(from))
                + inPlace.map(member -> " --in-place " + member).orElse("")
                + (bump == DEFAULT_BUMP ? "" : " --bump-revision " + bump)
                + without.stream()
                        .sorted()
                        .map(member -> " --without " + member)
                        .collect(Collectors.joining());
    }
}
