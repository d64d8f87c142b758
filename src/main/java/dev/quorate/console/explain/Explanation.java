package dev.quorate.console.explain;

import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.base.trace.CommandTrace;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Protection;
import dev.quorate.session.Session;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a line would do, from the declaration of its command and from its dry run. */
record Explanation(InnerCommand inner, TracedRun run) {

    View view() {
        Map<String, List<String>> facts = new LinkedHashMap<>();
        facts.put("command", List.of(command().words() + ": " + command().summary()));
        facts.put("effect", List.of(effectText()));
        facts.put("cluster", cluster());
        facts.put("protection", protection());
        facts.put(
                "reads",
                run.trace().sent().stream().map(CommandTrace.Request::text).toList());
        facts.put("input", run.awaited().stream().toList());
        facts.put(
                "sends",
                run.trace().withheld().stream().map(CommandTrace.Request::text).toList());
        facts.put(
                "can send",
                command().requests().stream()
                        .filter(call -> run.trace().withheld().stream()
                                .noneMatch(request -> request.call().equals(call)))
                        .toList());
        facts.put("runs", program());
        facts.put("hosts", hosts());
        facts.put("files", files());
        return new ExplanationView(
                facts,
                TracedRun.canTry(inner.parsed())
                        ? run.printed()
                        : List.of(
                                "not available for this command, so only the requests and files that it specifies are shown"));
    }

    private CommandSpec command() {
        return inner.parsed().command();
    }

    private Effect effect() {
        return command().effectOf().apply(inner.parsed());
    }

    private String effectText() {
        if (command().changesSession()) {
            return "changes the session of this console";
        }
        return switch (effect()) {
            case READS ->
                command().repeatable() || command().answeredByMembers()
                        ? "does not change any cluster or host"
                        : "depends on the commands or jobs that it controls, if any";
            case WRITES -> "makes a change";
            case DISRUPTS -> "can interrupt service";
            case DESTROYS -> "can destroy data or members";
        };
    }

    private boolean guarded() {
        return effect() != Effect.READS && command().onProtected().apply(inner.parsed()) != OnProtected.RUNS;
    }

    private List<String> cluster() {
        if (!guarded() && !command().answeredByMembers()) {
            return List.of();
        }
        List<String> members = inner.parsed().get(GlobalOptions.AT);
        Session session = inner.session();
        String inUse = session.cluster().map(name -> name + " at ").orElse("")
                + (members.isEmpty()
                        ? EndpointList.shown(session.endpointList()).replace(",", ", ")
                        : String.join(", ", members));
        return switch (command().changes().apply(inner.parsed())) {
            case ChangeTarget.InUse() -> List.of(inUse);
            case ChangeTarget.Named(String name) -> List.of(name);
            case ChangeTarget.Reached(List<String> endpoints) ->
                List.of("reads " + inUse, "changes " + EndpointList.shown(String.join(",", endpoints)));
        };
    }

    private List<String> protection() {
        if (!guarded()) {
            return List.of();
        }
        OnProtected rule = command().onProtected().apply(inner.parsed());
        Protection.State state =
                inner.shared().protection().of(command().changes().apply(inner.parsed()), inner.session());
        if (state instanceof Protection.State.Open) {
            return List.of();
        }
        if (rule == OnProtected.NEVER) {
            return List.of("refused: this command is never allowed on a protected cluster");
        }
        if (state instanceof Protection.State.Unlocked) {
            return List.of("allowed, because the cluster is unlocked");
        }
        return List.of(
                rule == OnProtected.ASKS
                        ? "asks for confirmation; a script must unlock the cluster first"
                        : "refused until the cluster is unlocked");
    }

    /** The other program or line that it runs. Where keys share an argument with it, it is what follows the dashes. */
    private List<String> program() {
        List<Word> all = inner.parsed().positionals();
        int dashes = all.size() - inner.parsed().wordsAfterDashes().size();
        String words = inner.arguments().entrySet().stream()
                .filter(word -> word.getValue().secrecy().equals(Secrecy.PROGRAM))
                .filter(word ->
                        word.getValue().completes() != CompletionKind.KEY || all.indexOf(word.getKey()) >= dashes)
                .map(word -> Quoting.of(inner.shown(word.getKey())))
                .collect(Collectors.joining(" "));
        return words.isEmpty() ? List.of() : List.of(words);
    }

    private List<String> hosts() {
        boolean usesHosts = command().flags().stream()
                .anyMatch(flag -> flag.equals(SudoFlags.FILE) || flag.type().completes() == CompletionKind.HOST);
        return usesHosts && !TracedRun.canTry(inner.parsed())
                ? List.of("may read from the hosts of the cluster, or from the hosts specified in the command")
                : run.trace().hosts();
    }

    private List<String> files() {
        List<String> files = new ArrayList<>();
        inner.arguments().forEach((word, type) -> {
            if (type.isPath()) {
                files.add(Quoting.of(word.text()));
            }
        });
        inner.flags().forEach((flag, words) -> {
            if (flag.type().isPath()) {
                words.forEach(word -> files.add(Quoting.of(word) + " (" + flag + ")"));
            }
        });
        inner.valueFile().ifPresent(file -> files.add(Quoting.of(file.toString())));
        return files;
    }

    /** @param facts by their labels, in order; those without entries are shown only in JSON and YAML */
    private record ExplanationView(Map<String, List<String>> facts, List<String> dryRun) implements View {
        @Override
        public Tree tree() {
            Tree.Builder fields = Tree.fields();
            facts.forEach((label, entries) -> fields.put(label.replace(' ', '_'), texts(entries)));
            return fields.put("dry_run", texts(dryRun)).build();
        }

        private static Tree texts(List<String> entries) {
            return Tree.array(entries.stream().map(Tree::of).toList());
        }

        @Override
        public Table table() {
            List<List<String>> rows = new ArrayList<>();
            facts.forEach((label, entries) -> entries.forEach(entry -> rows.add(List.of(label, entry))));
            dryRun.forEach(line -> rows.add(List.of("dry run", line)));
            return Table.leftAligned(List.of("topic", "text"), rows);
        }

        @Override
        public void lines(LineSink out) {
            facts.forEach((label, entries) -> section(label, entries, out));
            section("dry run", dryRun, out);
        }

        private static void section(String label, List<String> entries, LineSink out) {
            if (!entries.isEmpty()) {
                out.line(label + ":");
                entries.forEach(entry -> out.words("  " + entry));
            }
        }
    }
}
