package dev.quorate.console.script;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.LeaveException;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs scripts. The first failure ends the script and is reported with its line, unless {@code --keep-going} or
 * {@code on-error} says otherwise.
 *
 * @param text writes lines without their secrets
 * @param clusterId asks the cluster in use; empty if it does not tell
 */
public record ScriptRunner(
        CommandExecutor executor,
        CommandChecker lines,
        Conditions conditions,
        Sessions sessions,
        SessionResolver resolver,
        SafeText text,
        Supplier<Optional<Long>> clusterId) {

    /**
     * @param keepGoing continues after a failed line; the script still fails at the end
     * @param echo prints each line, without secrets, before it runs
     * @param step asks before each line
     * @param given the variables set with {@code --set}
     */
    public record Options(boolean keepGoing, boolean echo, boolean step, Map<String, String> given) {

        public static Options of(Values values) {
            return new Options(
                    values.get(ScriptFlags.KEEP_GOING),
                    values.get(ScriptFlags.ECHO),
                    values.get(ScriptFlags.STEP),
                    ScriptFlags.given(values));
        }
    }

    /**
     * Runs {@code script}. It starts with the session of the line that runs it. Changes to that session end with the script.
     *
     * @return the status the script asked to {@code exit} with, else 0
     * @throws OperatorException if a line fails, with the name of the script and the number of the line
     */
    public int run(Script script, Options options, Streams streams) throws Exception {
        Session console = sessions.standing();
        boolean atPrompt = sessions.atPrompt();
        Session own = new ReplayGuard(script, this).start();
        if (!own.shownName().equals(sessions.current().shownName())) {
            streams.error().line("using %s, on which %s was recorded".formatted(own.shownName(), script.name()));
        }
        return sessions.script(resolver.forScript(own), () -> {
            Session first = sessions.standing();
            try {
                new ScriptRun(this, options, streams).run(script);
                return 0;
            } catch (LeaveException e) {
                return e.status();
            } finally {
                if (atPrompt && !sameCluster(first, sessions.standing())) {
                    remainingSwitch(console, sessions.standing()).ifPresent(streams.error()::line);
                }
            }
        });
    }

    private static boolean sameCluster(Session one, Session other) {
        return one.cluster().equals(other.cluster()) && one.endpointList().equals(other.endpointList());
    }

    /** The commands of a script have reported a switch that ends with the script. */
    private static Optional<String> remainingSwitch(Session console, Session script) {
        if (sameCluster(console, script)) {
            return Optional.empty();
        }
        String kept = console.cluster().equals(script.cluster()) ? console.endpointList() : console.shownName();
        return Optional.of(
                "this console is still on " + kept + ", because it does not follow a script to other endpoints"
                        + script.cluster()
                                .map(name -> "; to continue where the script was, run: use " + name)
                                .orElse(""));
    }
}
