package dev.quorate.change.view;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanReport;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies what a plan would do, so that a script can approve one plan instead of any with {@code --yes}. It covers the cluster,
 * the operation's inputs, the risk, and the open steps in their order with their changes. It leaves out what differs between two
 * dry runs of one plan: the reasons for steps, measurements, and the time in the names of new files.
 *
 * @param text 16 hexadecimal digits of a SHA-256 hash
 */
public record PlanHash(String text) {

    public static final Flag<Optional<PlanHash>> APPROVE = Flag.optional(
            "approve",
            ValueType.of("hash", PlanHash::parse),
            "runs without confirmation, but only if the plan matches this hash from --dry-run");

    private static final int DIGITS = 16;

    private static final Pattern TIMESTAMP = Pattern.compile("\\d{8}T\\d{6}Z");

    /**
     * For a command that has a plan only with the flag {@code planning}.
     *
     * @throws OperatorException if {@code values}, which has no plan, approves one
     */
    public static void requireNone(Values values, Flag<?> planning) {
        if (values.given(APPROVE)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "%s has no plan to approve without %s"
                            .formatted(values.command().words(), planning),
                    "add %s, or omit --approve".formatted(planning));
        }
    }

    /** @param subject identifies the cluster and the inputs of the operation */
    public static PlanHash of(String subject, PlanReport dryRun, Risk risk) {
        Stream<String> steps = dryRun.outcomes().stream()
                .map(PlanRow::of)
                .filter(row -> row.state().open())
                .flatMap(row -> Stream.concat(
                        Stream.of(row.step(), row.target()),
                        row.changes().stream().map(Change::identity)))
                .map(text -> TIMESTAMP.matcher(text).replaceAll(""));
        String content = Stream.concat(Stream.of(subject, dryRun.plan().name(), risk.consequence()), steps)
                .collect(Collectors.joining("\0"));
        return new PlanHash(Sha256.of(content.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS));
    }

    private static PlanHash parse(String word) throws BadValueException {
        if (word.length() != DIGITS || !word.matches("[0-9a-f]*")) {
            throw new BadValueException("expected " + DIGITS + " hexadecimal digits, as printed by --dry-run");
        }
        return new PlanHash(word);
    }
}
