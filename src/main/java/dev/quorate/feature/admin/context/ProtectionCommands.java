package dev.quorate.feature.admin.context;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection;
import dev.quorate.session.Sessions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** {@code protect}, {@code unprotect} and {@code unlock}. */
public record ProtectionCommands(Sessions sessions, ContextStore contexts, Protection protection)
        implements CommandGroup {

    private static final Duration MAX_DURATION = Duration.ofHours(8);
    private static final Argument<Optional<String>> WHICH = Argument.optional(
            "name",
            ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT),
            "a saved context (default: the current context)");
    private static final ValueType<Duration> A_WHILE = ValueType.of("duration", ProtectionCommands::aWhile);
    private static final Argument<Duration> TIME =
            Argument.required("duration", A_WHILE, "how long to allow changes, such as 15m; at most 8h");
    private static final Argument<List<String>> REASON = Argument.oneOrMore(
            "reason", ValueType.of("reason", ProtectionCommands::reason), "reason, which is written to the audit log");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                declare(
                                "protect",
                                "Protects a context: changes require confirmation, and changes from scripts are refused")
                        .example("protect prod")
                        .details(
                                "The prompt shows PROTECTED. Every change requires confirmation, and destructive commands"
                                        + " require you to type the name of the context. Changes from scripts and pipes are refused."
                                        + " Use 'unlock' to allow changes for a limited time. Run 'protect' again to end that time early.")
                        .arguments(WHICH)
                        .runsUnlessDryRun(this::protect),
                declare("unprotect", "Removes the protection of a context")
                        .example("unprotect prod")
                        .arguments(WHICH)
                        .changes(values -> values.get(WHICH)
                                .<ChangeTarget>map(ChangeTarget.Named::new)
                                .orElseGet(ChangeTarget.InUse::new))
                        .runsUnlessDryRun(this::unprotect),
                declare("unlock", "Allows this console to change a protected context for a limited time")
                        .changesSession()
                        .details("""
                            The context is locked again when the time expires, when the console or script exits, or when you run 'protect'. The prompt shows the remaining time. The reason is written to the audit log.

                              unlock 15m INC-42: drop the stale lock""")
                        .arguments(TIME, REASON)
                        .explainedBy(invocation -> invocation.note("would allow changes to " + inUse() + " for "
                                + DurationText.text(invocation.get(TIME))))
                        .runs(this::unlock));
    }

    /**
     * Declares a command that is recorded as a change but also runs on a protected context, since it controls the protection.
     */
    private static CommandSpec.Builder declare(String words, String summary) {
        return CommandSpec.named(words, summary)
                .group("Session")
                .effect(Effect.WRITES)
                .onProtected(OnProtected.RUNS);
    }

    private void protect(Invocation invocation) {
        String name = named(invocation);
        protection.protect(name);
        invocation.note(name + " is protected");
    }

    private void unprotect(Invocation invocation) {
        String name = named(invocation);
        if (!contexts.isProtected(name)) {
            invocation.note(name + " was not protected");
            return;
        }
        new Confirmation(invocation)
                .of(new Risk.Loss("changes to " + name + " will no longer require confirmation", name));
        protection.unprotect(name);
        invocation.note(name + " is no longer protected");
    }

    private void unlock(Invocation invocation) {
        String name = inUse();
        if (!contexts.isProtected(name)) {
            invocation.note(name + " is not protected, so there is nothing to unlock");
            return;
        }
        var until = protection.unlock(name, invocation.get(TIME));
        invocation.note(name + " is unlocked until " + until.truncatedTo(ChronoUnit.SECONDS)
                + ", in this console or script only");
    }

    private String named(Invocation invocation) {
        return contexts.get(invocation.get(WHICH).orElseGet(this::inUse)).name();
    }

    private String inUse() {
        return sessions.current()
                .cluster()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "no context is in use, and only a saved context can be protected",
                        "save the current connection with 'context save NAME', or switch to a saved context with"
                                + " 'use NAME'"));
    }

    private static Duration aWhile(String word) throws BadValueException {
        Duration time = ValueTypes.DURATION.parse(word);
        if (time.isNegative() || time.isZero() || time.compareTo(MAX_DURATION) > 0) {
            throw new BadValueException("must be more than 0 and at most 8h");
        }
        return time;
    }

    private static String reason(String word) throws BadValueException {
        if (word.isBlank()) {
            throw new BadValueException("a reason is required");
        }
        return word;
    }
}
