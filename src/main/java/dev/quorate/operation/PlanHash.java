package dev.quorate.operation;

import dev.quorate.command.BadValueException;
import dev.quorate.command.Flag;
import dev.quorate.command.ValueType;
import dev.quorate.files.Sha256;
import dev.quorate.guard.Risk;
import dev.quorate.plan.Change;
import dev.quorate.plan.PlanReport;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies what a plan would do, so that a script can approve one plan instead of any with {@code --yes}. It covers the cluster
 * file, the risk, and the open steps in their order with their changes. It leaves out the reasons for steps, which contain
 * measurements, and the time in the names of new files.
 *
 * @param text 16 hexadecimal digits of a SHA-256 hash
 */
public record PlanHash(String text) {

    public static final Flag<Optional<PlanHash>> APPROVE = Flag.optional(
            "approve",
            ValueType.of("hash", PlanHash::parse),
            "runs without questions, but only the plan for which --dry-run printed this hash");

    private static final int DIGITS = 16;

    /** @param timestamp with which the plan of {@code dryRun} was made */
    static PlanHash of(KnownCluster cluster, PlanReport dryRun, Risk risk, String timestamp) {
        Stream<String> steps = dryRun.outcomes().stream()
                .map(PlanRow::of)
                .filter(row -> row.state().open())
                .flatMap(row -> Stream.concat(
                        Stream.of(row.step(), row.target()),
                        row.changes().stream().map(Change::text)));
        String content = Stream.concat(
                        Stream.of(cluster.document().text(), dryRun.plan().name(), risk.consequence()), steps)
                .collect(Collectors.joining("\0"))
                .replace(timestamp, "");
        return new PlanHash(Sha256.of(content.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS));
    }

    private static PlanHash parse(String word) throws BadValueException {
        if (word.length() != DIGITS || !word.matches("[0-9a-f]*")) {
            throw new BadValueException("not " + DIGITS + " hexadecimal digits, as --dry-run prints them");
        }
        return new PlanHash(word);
    }
}
