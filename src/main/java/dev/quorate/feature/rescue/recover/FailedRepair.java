package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.time.DurationText;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An advised line that was run a short while ago and failed, by the audit log, which all consoles of this machine share.
 *
 * @param run its entry, with the error and the hint if it is a command that runs a plan
 * @param completed whether its plan was completed on the hosts that it did not leave out
 * @param before the last assessment before it, if there was one
 * @param since the first assessment after it, if there was one
 */
record FailedRepair(
        String line, AuditEntry run, boolean completed, Optional<AuditEntry> before, Optional<AuditEntry> since) {

    private static final Duration RECENT = Duration.ofMinutes(30);

    /** Flags that change the repair. Others, such as {@code --yes}, do not make it another line. */
    private static final Set<String> DECISIVE =
            Set.of("--from", "--without", "--host", "--hosts", "--in-place", "--rev");

    /**
     * Empty unless the last run of {@code line} has failed, and nothing has changed the cluster since.
     *
     * @param log the newest entries, in the order in which they ended
     */
    static Optional<FailedRepair> of(String line, String cluster, List<AuditEntry> log, Instant now) {
        List<AuditEntry> own = log.stream()
                .filter(entry -> entry.cluster().equals(cluster))
                .filter(entry -> entry.time().plus(entry.took()).isAfter(now.minus(RECENT)))
                .toList();
        for (int i = own.size() - 1; i >= 0; i--) {
            AuditEntry entry = own.get(i);
            if (entry.event().kind() == Kind.CHANGE
                    && meaning(entry.event().text(), cluster).equals(meaning(line, cluster))) {
                return hasFailed(entry)
                        ? Optional.of(of(line, own.subList(0, i + 1), own.subList(i, own.size())))
                        : Optional.empty();
            }
            if (entry.event().kind() == Kind.DONE && !isPartOfFailure(entry, own)) {
                break;
            }
        }
        return Optional.empty();
    }

    private static FailedRepair of(String line, List<AuditEntry> until, List<AuditEntry> from) {
        AuditEntry run = until.getLast();
        boolean completed = until.stream()
                .anyMatch(entry ->
                        entry.event().kind() == Kind.DONE && !entry.time().isBefore(run.time()));
        return new FailedRepair(line, run, completed, firstAssessment(until.reversed()), firstAssessment(from));
    }

    private static Optional<AuditEntry> firstAssessment(List<AuditEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.event().kind() == Kind.ASSESSMENT)
                .findFirst();
    }

    private static boolean isPartOfFailure(AuditEntry planEnd, List<AuditEntry> log) {
        return log.subList(log.indexOf(planEnd), log.size()).stream()
                .filter(entry -> entry.event().kind() == Kind.CHANGE)
                .limit(1)
                .anyMatch(FailedRepair::hasFailed);
    }

    /** A line that was declined, interrupted or mistyped has not been tried. */
    private static boolean hasFailed(AuditEntry run) {
        return Stream.of(ExitCode.OK, ExitCode.INTERRUPTED, ExitCode.BAD_ARGUMENTS)
                .noneMatch(code -> code.status() == run.status());
    }

    /** The words before the first flag without the name of the cluster, and the decisive flags. */
    private static List<String> meaning(String line, String cluster) {
        List<String> words = List.of(line.split("[ =]+"));
        Stream<String> command =
                words.stream().takeWhile(word -> !word.startsWith("-")).filter(word -> !word.equals(cluster));
        Stream<String> flags = IntStream.range(1, words.size())
                .filter(i -> DECISIVE.contains(words.get(i - 1)))
                .mapToObj(i -> words.get(i - 1) + " " + words.get(i))
                .sorted();
        return Stream.concat(command, flags).toList();
    }

    Optional<String> error() {
        return note("error: ");
    }

    /** What the failure said to do, unless that was to try again. */
    Optional<String> hint() {
        return note("hint: ")
                .map(hint -> hint.replaceFirst("[;,]? ?(then )?run '[^']*' again.*", ""))
                .filter(hint -> !hint.isBlank());
    }

    private Optional<String> note(String beginning) {
        return run.event().notes().stream()
                .filter(note -> note.startsWith(beginning))
                .map(note ->
                        note.substring(beginning.length()).lines().findFirst().orElse(""))
                .findFirst();
    }

    String text(Instant now) {
        Duration age = Duration.between(run.time().plus(run.took()), now);
        return "'%s' failed %s ago%s"
                .formatted(
                        line,
                        DurationText.rough(age),
                        error().map(what -> ": " + what).orElse(""));
    }
}
