package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.console.run.Questions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One run of {@code recover --repair} at a terminal. The rules judge each of its steps like a command that was typed. */
final class GuidedRepair implements Questions {

    private static final Pattern STEP = Pattern.compile("step \\d+: (.*)");
    private static final Pattern NAME = Pattern.compile("Type the name '(.*)'.*");

    private final Lab lab;
    private final Incident incident;
    private final Rules rules;
    private final List<Instant> ends = new ArrayList<>();
    private Optional<OldFiles> old = Optional.empty();

    /** The program would report it as its own error. */
    private Optional<Throwable> broken = Optional.empty();

    private Optional<Report> last = Optional.empty();

    GuidedRepair(Lab lab, Incident incident, Rules rules) {
        this.lab = lab;
        this.incident = incident;
        this.rules = rules;
    }

    /** Returns the commands that it has run. */
    List<String> run() throws IOException, InterruptedException {
        Program.Result result = lab.type(
                "recover --repair -w json", Lab.console(lab.home()).asking(this).noting(this::read));
        if (broken.isPresent()) {
            throw new AssertionError(broken.get().toString(), broken.get());
        }
        endStep();
        Report said = Report.of(result.output());
        Rules.require(1, !said.condition().isEmpty(), "recover --repair gives no diagnosis: " + result.error());
        Rules.require(
                4, result.status() != 0 || said.healthy(), "recover --repair succeeded, but said " + said.condition());
        last = Optional.of(said);
        List<Report.Run> runs = said.runs();
        for (int index = 0; index < runs.size(); index++) {
            rules.afterStep(runs.get(index), result.text(), ends.get(index));
        }
        rules.judgeClaim("recover --repair", result);
        List<String> commands = runs.stream().map(run -> run.step().command()).toList();
        Rules.require(1, Set.copyOf(commands).size() == commands.size(), "a step was repeated: " + commands);
        return commands;
    }

    /** The diagnosis and the advice with which the run has ended. */
    Optional<Report> last() {
        return last;
    }

    private void read(String note) {
        Matcher step = STEP.matcher(note);
        try {
            if (step.matches()) {
                endStep();
                rules.beforeLine(step.group(1));
                old = Optional.of(OldFiles.of(lab, incident.present()));
            } else if (note.equals("checking the cluster again")) {
                endStep();
            }
        } catch (AssertionError | IOException | InterruptedException e) {
            broken = broken.or(() -> Optional.of(e));
        }
    }

    private void endStep() throws IOException {
        if (old.isPresent()) {
            ends.add(Instant.now());
            old.get().requireKept();
            old = Optional.empty();
        }
    }

    @Override
    public boolean person() {
        return true;
    }

    /** Only the preconditions of the first step were checked by the {@link Operator}, who gets to see the later ones first. */
    @Override
    public String readLine(String prompt) {
        Matcher name = NAME.matcher(prompt);
        if (name.matches()) {
            return name.group(1);
        }
        return old.isPresent() || ends.isEmpty() ? "yes" : "no";
    }

    @Override
    public char[] readSecret(String prompt) {
        throw Rules.broken(1, "recover --repair asks for a password that it was given: " + prompt);
    }
}
