package dev.quorate.console.recording;

import dev.quorate.console.jobs.JobCommands;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.console.script.RecordedCluster;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.SettingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command that is being recorded, and the reasons why it may have another effect in a replay.
 *
 * @param parsed empty for a statement and for an invalid command
 */
record RecordedCommand(SourceText line, Optional<ParsedCommand> parsed, ReplayNotes notes) {

    static final Pattern DOCUMENT = Pattern.compile("<<-?[ \\t]*\\S+");

    /** Whether its effect is that of other commands. */
    boolean runsOthers() {
        return PromptStatements.areAmong(List.of(line)) || is("run") || is("every");
    }

    boolean is(String words) {
        return parsed.filter(command -> command.command().words().equals(words)).isPresent();
    }

    boolean mayChange() {
        return runsOthers()
                || parsed.filter(command -> command.command().effect() != Effect.READS && !is("watch"))
                        .isPresent();
    }

    /** Whether it may change keys. Repairs are excluded: asking a broken cluster for its revision would delay them. */
    boolean mayWrite() {
        return runsOthers() || (mayChange() && parsed.orElseThrow().command().answeredByMembers());
    }

    boolean switchesCluster() {
        return parsed.filter(RecordedCluster::isChosenBy).isPresent();
    }

    boolean choosesCluster() {
        return switchesCluster()
                || parsed.map(ParsedCommand::settings)
                        .filter(given -> given.has(SettingName.ENDPOINTS) || given.has(SettingName.CONTEXT))
                        .isPresent();
    }

    private boolean hasMoreWords() {
        return parsed.isPresent()
                && !runsOthers()
                && !(notes.words().isEmpty() && notes.secretVariables().isEmpty())
                && !line.texts().contains("--")
                && parsed.get().command().flags().containsAll(notes.secretVariables());
    }

    /** How many environment variables the {@link #completed} command names in flags. */
    int secretVariables() {
        return hasMoreWords() ? notes.secretVariables().size() : 0;
    }

    /** Whether a script has no use for it. */
    boolean isOnlyForPrompt() {
        return (notes.omitted() && !runsOthers())
                || parsed.filter(command -> JobCommands.actsOnJob(command.command()))
                        .isPresent();
    }

    /**
     * The command with the input that it has read as words, so that secrets and IDs in them are found like any others.
     *
     * @param variables the names of its {@link #secretVariables}
     */
    SourceText completed(List<String> variables) {
        if (!hasMoreWords()) {
            return line;
        }
        int end = line.words().getLast().end() - line.words().getFirst().start();
        Stream<String> flags = IntStream.range(0, variables.size())
                .mapToObj(index -> "--" + notes.secretVariables().get(index).name() + " " + variables.get(index));
        String words =
                Stream.concat(flags, notes.words().stream().map(Quoting::of)).collect(Collectors.joining(" ", " ", ""));
        return line.spanning((withoutDocument(renamed(line.text().substring(0, end)))
                        + words
                        + withoutDocument(line.text().substring(end)))
                .strip());
    }

    private String renamed(String text) {
        if (notes.command().isEmpty()) {
            return text;
        }
        var name = line.words()
                .get(Math.max(
                        0, line.texts().indexOf(parsed.orElseThrow().command().words())));
        int start = line.words().getFirst().start();
        return text.substring(0, name.start() - start) + notes.command().get() + text.substring(name.end() - start);
    }

    private String withoutDocument(String text) {
        return line.input().isPresent() ? DOCUMENT.matcher(text).replaceFirst("") : text;
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(notes.warnings());
        if (notes.lacksAnswer(hasMoreWords())) {
            warnings.add("your answers were not recorded, so a replay needs a terminal if it asks again");
        }
        if (choosesCluster()) {
            warnings.add("it names a cluster, so a replay will use that cluster too");
        }
        parsed.stream()
                .flatMap(command -> command.flags().keySet().stream())
                .filter(flag -> flag.type().equals(ValueTypes.TIME)
                        || Set.of("older", "approve").contains(flag.name()))
                .forEach(flag -> warnings.add("--" + flag.name() + " depends on the history of this cluster"));
        return warnings;
    }

    /** @param wrote whether the cluster's revision changed while it ran */
    List<String> warningsAsComment(Outcome outcome, boolean wrote) {
        boolean hasSteps = runsOthers()
                || parsed.filter(command -> command.command().longRunning()).isPresent();
        boolean changed = wrote || (!is("every") && (outcome.succeeded() || hasSteps));
        return mayChange() && changed && !isOnlyForPrompt()
                ? List.of("it is saved as a comment, so a replay does not repeat what it may have changed")
                : List.of();
    }
}
