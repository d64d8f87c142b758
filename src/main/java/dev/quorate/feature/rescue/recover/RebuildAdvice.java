package dev.quorate.feature.rescue.recover;

import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.Advice;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** What to do if the whole cluster needs other data: that of a snapshot, or of one member. */
record RebuildAdvice(ClusterEvidence evidence) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Advice to keep the data of {@code member}, although others have a quorum. */
    Advice continueFrom(String member) {
        return new MemberAdvice(evidence)
                .onHosts(
                        "recover force-new-cluster%s --from %s%s"
                                .formatted(evidence.scope(), Quoting.of(member), without()),
                        "gives all members the data of %s; writes that only the others have are lost to the cluster, and moved aside"
                                .formatted(member));
    }

    static Advice startFirst(List<MemberEvidence> silent) {
        return new Advice(
                "",
                "start the hosts of " + MemberEvidence.names(silent)
                        + ", then run recover again: they may have the missing data");
    }

    Optional<Advice> restore() {
        return evidence.snapshot()
                .map(snapshot -> new Advice(
                        "recover restore " + word(snapshot) + evidence.scope() + without(), losing(snapshot)));
    }

    /** Commands find a snapshot by its name alone only if its cluster is in use. */
    String word(LastSnapshot snapshot) {
        Path file = snapshot.file();
        return snapshot.point()
                .orElse(Quoting.of(String.valueOf(evidence.scope().isEmpty() ? file.getFileName() : file)));
    }

    /** The flags that leave out members whose hosts do not answer. */
    String without() {
        return without(evidence.members(MemberCondition.HOST_SILENT::equals).stream()
                .map(MemberEvidence::name)
                .toList());
    }

    static String without(List<String> members) {
        return members.stream().map(name -> " --without " + name).collect(Collectors.joining());
    }

    static String losing(LastSnapshot snapshot) {
        return "loses all writes after revision %d, saved %s".formatted(snapshot.revision(), time(snapshot.saved()));
    }

    static String time(Instant time) {
        return TIME.format(time);
    }
}
