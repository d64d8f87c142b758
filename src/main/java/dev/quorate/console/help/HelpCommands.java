package dev.quorate.console.help;

import dev.quorate.base.files.BundledFile;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandNode;
import dev.quorate.console.line.OtherWords;
import dev.quorate.console.run.CommandInvocation;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.CompatView;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The commands {@code help} and {@code options}. {@code --help} and a group without a subcommand also run {@code help}.
 *
 * <p>The supplier is called when help runs: the binder needs the list of commands, which includes these.
 */
public record HelpCommands(Supplier<Binder> binder) implements CommandGroup {

    private static final Argument<List<String>> TOPIC = Argument.rest(
            "command",
            ValueTypes.TEXT.named("command").completing(CompletionKind.COMMAND),
            "a command, a topic or words to search for; or one of the words tasks, all, options");

    private static final Flag<Boolean> MAN =
            Flag.bool("man", "prints all help as a manual page: quorate help --man | man -l -");

    private static final Flag<Boolean> MARKDOWN = Flag.bool("markdown", "prints all help as a Markdown reference");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("help", "Shows help for a command or a topic, or searches the help")
                        .example("help member add")
                        .example("help quorum lost")
                        .arguments(TOPIC)
                        .flags(MAN, MARKDOWN)
                        .runs(this::help),
                CommandSpec.named("options", "Lists the options that all commands accept")
                        .example("options")
                        .runs(invocation -> invocation.print(options(width(invocation)))));
    }

    private void help(Invocation invocation) {
        if (invocation.get(MAN)) {
            invocation.print(new TextView(ManPage.of(binder.get().catalog())));
            return;
        }
        if (invocation.get(MARKDOWN)) {
            invocation.print(new TextView(MarkdownReference.of(binder.get().catalog())));
            return;
        }
        int width = width(invocation);
        boolean brief = invocation.get(TOPIC).isEmpty()
                && CommandInvocation.streams(invocation).surface().terminal();
        invocation.print(new TextView(
                brief ? HelpText.brief(binder.get().catalog(), width) : text(invocation.get(TOPIC), width)));
    }

    /** If output is pinned to etcdctl 3.7, the first release that lists the options, its options are printed instead. */
    private static View options(int width) {
        return new CompatView(release -> new TextView(
                release.since(Compat.V3_7)
                        ? BundledFile.text(HelpCommands.class, "etcdctl-options.txt")
                                .lines()
                                .toList()
                        : HelpText.options(width)));
    }

    private static int width(Invocation invocation) {
        Surface surface = CommandInvocation.streams(invocation).surface();
        return surface.terminal() ? surface.width() : Integer.MAX_VALUE;
    }

    private List<String> text(List<String> topic, int width) {
        return switch (String.join(" ", topic)) {
            case "", "all" -> HelpText.overview(binder.get().catalog(), width);
            case "options" -> HelpText.options(width);
            case "tasks" -> HelpText.tasks(width);
            default ->
                group(topic, width)
                        .or(() -> otherSpelling(topic, width))
                        .orElseGet(() -> commandOrSearch(topic, width));
        };
    }

    private Optional<List<String>> group(List<String> topic, int width) {
        return topic.size() == 1 && !isCommand(topic.getFirst())
                ? HelpText.group(binder.get().catalog(), topic.getFirst(), width)
                : Optional.empty();
    }

    /** What a word such as {@code backup} or {@code let} stands for, and the tasks about it or else the help of that command. */
    private Optional<List<String>> otherSpelling(List<String> topic, int width) {
        return OtherWords.all(binder.get().catalog()).stream()
                .filter(other -> topic.equals(List.of(other.word())))
                .findFirst()
                .map(other -> Stream.of(
                                Folding.fold(other.word() + ": " + other.about() + ".", width),
                                List.of(""),
                                Task.all().stream().anyMatch(task -> task.name().endsWith(" " + other.word()))
                                        ? commandOrSearch(topic, width)
                                        : describe(binder.get().place(other.command()), width))
                        .flatMap(List::stream)
                        .toList());
    }

    private List<String> commandOrSearch(List<String> topic, int width) {
        return binder.get()
                .catalog()
                .root()
                .descendant(String.join(" ", topic))
                .map(command -> describe(command, width))
                .orElseGet(() -> search(topic, width));
    }

    /** Unknown words may be an abbreviated command. For a mistyped one, the binder's error suggests the correction. */
    private List<String> search(List<String> topic, int width) {
        String question = String.join(" ", topic);
        HelpSearch search = new HelpSearch(binder.get().catalog());
        List<HelpSearch.Page> found = search.find(question);
        boolean command = beginsCommand(topic.getFirst());
        if (!found.isEmpty() && !(command && topic.size() <= 2 && !search.knows(question))) {
            return HelpText.results(found, width);
        }
        return describe(command ? binder.get().place(topic) : HelpSearch.abbreviated(binder.get(), topic), width);
    }

    private List<String> describe(CommandNode node, int width) {
        return HelpText.of(binder.get().catalog(), node, width);
    }

    private boolean beginsCommand(String word) {
        return binder.get().catalog().root().children().stream()
                .anyMatch(
                        node -> node.word().startsWith(word) && !node.children().isEmpty());
    }

    private boolean isCommand(String word) {
        return binder.get().catalog().commands().stream()
                .anyMatch(command -> command.words().equals(word));
    }
}
