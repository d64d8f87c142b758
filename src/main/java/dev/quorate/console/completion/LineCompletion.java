package dev.quorate.console.completion;

import dev.quorate.console.help.Task;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandNode;
import dev.quorate.console.line.Expectation;
import dev.quorate.console.line.FilterWords;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.LinePart;
import dev.quorate.console.line.OtherWords;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.session.NamedMembers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.shell.core.command.completion.CompletionContext;
import org.springframework.shell.core.command.completion.CompletionProvider;

/** Proposes words for the position of the cursor, from the same declarations that the line will be bound with. */
public final class LineCompletion implements CompletionProvider {

    private final Binder binder;
    private final Map<CompletionKind, CompletionSource> sources = new EnumMap<>(CompletionKind.class);

    public LineCompletion(Binder binder, List<CompletionSource> sources) {
        this.binder = binder;
        sources.forEach(source -> this.sources.put(source.kind(), source));
    }

    /** Prepares the sources for the session's cluster, without waiting for it. */
    public void prepare() {
        sources.values().forEach(CompletionSource::prepare);
    }

    /** How the line may continue, in the order to be shown. */
    @Override
    public Completions apply(CompletionContext context) {
        return new Completions(propose(LineContext.lineOf(context)));
    }

    Proposals propose(TypedLine line) {
        List<Word> before = OtherWords.asCommand(line.before(), binder.catalog());
        Proposals found =
                proposeForCommand(new TypedLine(before, line.typed(), line.start(), line.quote(), line.part()));
        boolean begun = before.isEmpty() && !line.typed().isEmpty();
        return begun && found.list().isEmpty() ? Proposals.all(otherWords()).startingWith(line.typed()) : found;
    }

    /** They are proposed only where no command fits, so that Tab completes a command as early as without them. */
    private List<Proposal> otherWords() {
        return OtherWords.all(binder.catalog()).stream()
                .map(other -> Proposal.of(other.word(), other.about()))
                .toList();
    }

    private Proposals proposeForCommand(TypedLine line) {
        if (line.part().isPresent()) {
            return new PartCompletion(binder).propose(line.part().get(), line.before(), line.typed());
        }
        Expectation expected = binder.expect(line.before(), line.typed());
        if (expected.valueOf().isPresent()) {
            return values(expected.valueOf().get(), line, expected.prefix());
        }
        boolean flagsMayFollow = !expected.flags().isEmpty();
        if (line.typed().startsWith("-") && flagsMayFollow) {
            return flags(expected, line.typed());
        }
        List<Proposal> found = new ArrayList<>(commandWords(expected.commandWords()));
        Proposals words = expected.argument()
                .map(argument -> words(argument.type(), line, line.typed()))
                .map(proposals -> flagsMayFollow ? withoutFlags(proposals) : proposals)
                .orElse(Proposals.NONE);
        found.addAll(words.list());
        if (found.isEmpty() && line.typed().isEmpty() && words.all()) {
            return expected.argument().filter(argument -> argument.min() > 0).isPresent()
                    ? Proposals.NONE
                    : Proposals.all(ownFlags(expected));
        }
        return words.with(found).startingWith(line.typed());
    }

    private static List<Proposal> commandWords(Collection<CommandNode> nodes) {
        return nodes.stream()
                .filter(CommandNode::listed)
                .map(node -> Proposal.of(node.word(), node.about()))
                .sorted()
                .toList();
    }

    /** Proposes only the command's own flags until a letter is typed, because there are many global options. */
    private static Proposals flags(Expectation expected, String typed) {
        List<Proposal> own = ownFlags(expected);
        if (typed.length() <= 2 && !own.isEmpty()) {
            return new Proposals(own, false);
        }
        return Proposals.all(flags(expected.flags())).startingWith(typed);
    }

    private static List<Proposal> flags(List<Flag<?>> flags) {
        return flags.stream()
                .map(flag -> Proposal.of("--" + flag.name(), flag.description()))
                .sorted()
                .toList();
    }

    /** The flags of the command without the global options. */
    private static List<Proposal> ownFlags(Expectation expected) {
        return expected.command()
                .map(command -> flags(expected.flags().stream()
                        .filter(command.flags()::contains)
                        .toList()))
                .orElse(List.of());
    }

    /** Removes names that begin with a dash. They would be read as flags, and are only possible after {@code --}. */
    private static Proposals withoutFlags(Proposals proposals) {
        return proposals.only(value -> !value.startsWith("-"));
    }

    private Proposals values(Flag<?> flag, TypedLine line, String prefix) {
        String value = line.typed().substring(prefix.length());
        String list = prefix;
        int comma = value.lastIndexOf(',');
        if (flag.repeats() && comma >= 0) {
            list = prefix + value.substring(0, comma + 1);
            value = value.substring(comma + 1);
        }
        String behind = list;
        List<String> there = List.of(behind.substring(prefix.length()).split(","));
        Proposals words = flag.takesWord() ? words(flag.type(), line, value).without(there) : oneOf("true", "false");
        if (flag == GlobalOptions.AT && !words.pending()) {
            words = words.and(Proposal.of(NamedMembers.ALL, "all members"));
        }
        return words.startingWith(value).each(proposal -> proposal.behind(behind));
    }

    private static Proposals oneOf(String... words) {
        return Proposals.all(Stream.of(words).map(Proposal::of).toList());
    }

    private Proposals words(ValueType<?> type, TypedLine line, String typed) {
        if (!type.choices().isEmpty()) {
            return Proposals.all(type.choices().stream().map(Proposal::of).toList());
        }
        if (type.isPath() && typed.startsWith("~/") && !line.beginsAtHome()) {
            return Proposals.NONE;
        }
        if (type.completes() == CompletionKind.COMMAND) {
            return Proposals.all(commandsOrTasks(line.before(), typed));
        }
        return type.completes() == CompletionKind.CONDITION
                ? condition(line, typed)
                : names(type.completes(), line, typed);
    }

    private Proposals names(CompletionKind kind, TypedLine line, String typed) {
        CompletionSource source = sources.get(kind);
        return source == null ? Proposals.NONE : source.proposeAfter(binder.typed(line.before()), typed);
    }

    /** The next word of a condition, as in {@code wait leader == etcd1}. */
    private Proposals condition(TypedLine line, String typed) {
        List<String> before = binder.typed(line.before()).arguments().reversed();
        return switch (before.isEmpty() ? "" : before.getFirst()) {
            case "", "not", "and", "or" -> oneOf("exists", "healthy", "leader", "members", "not", "quorum", "revision");
            case "exists" -> names(CompletionKind.KEY, line, typed);
            case "leader", "members" -> oneOf("==");
            case "==", "!=" ->
                before.indexOf("leader") == 1 ? names(CompletionKind.MEMBER, line, typed) : Proposals.NONE;
            case "revision", ">=", "<=", ">", "<" -> Proposals.NONE;
            default -> oneOf("and", "or");
        };
    }

    /** The first word of a task is proposed only where no command fits, so that Tab completes a command as early as without it. */
    private List<Proposal> commandsOrTasks(List<Word> before, String typed) {
        List<Proposal> commands = commandsAfter(before);
        if (!before.getFirst().text().equals("help")) {
            return commands;
        }
        List<String> topic = before.stream().skip(1).map(Word::text).toList();
        boolean command = (topic.isEmpty()
                        || binder.catalog()
                                .root()
                                .descendant(String.join(" ", topic))
                                .isPresent())
                && commands.stream().anyMatch(each -> each.value().startsWith(typed));
        return command
                ? commands
                : Task.wordsAfter(topic).stream().map(Proposal::of).toList();
    }

    /** The next word of a command that is itself an argument, as in {@code help member add}. */
    private List<Proposal> commandsAfter(List<Word> before) {
        CommandNode root = binder.catalog().root();
        List<String> words = before.stream().map(Word::text).toList();
        if (words.equals(List.of("help"))) {
            Stream<Proposal> topics = Stream.concat(
                            Stream.of("tasks", "all"), binder.catalog().listedByGroup().keySet().stream())
                    .map(topic -> Proposal.of(topic.toLowerCase(Locale.ROOT)))
                    .filter(topic -> root.descendant(topic.value()).isEmpty());
            return Stream.concat(topics, commandWords(root.children()).stream()).toList();
        }
        String begun = String.join(" ", words.subList(1, words.size()));
        return commandWords(root.descendant(begun).orElse(root).children());
    }

    /** Proposes words behind {@code |} and {@code >}: filters, the columns of the table, and files. */
    private record PartCompletion(Binder binder) {

        private static final List<Proposal> FILTERS = Arrays.stream(FilterWords.Usage.values())
                .map(usage -> Proposal.of(usage.word(), usage.description()))
                .toList();

        /** @param before the words of the command */
        Proposals propose(LinePart part, List<Word> before, String typed) {
            return switch (part.kind()) {
                case WRITE, APPEND ->
                    part.words().isEmpty() ? new FileSource(CompletionKind.FILE).propose(typed) : Proposals.NONE;
                case SHELL -> Proposals.all(FILTERS).startingWith(typed);
                case FILTER -> filter(part.words(), columns(before), typed);
            };
        }

        private List<String> columns(List<Word> before) {
            return binder.expect(before, "")
                    .command()
                    .map((CommandSpec command) ->
                            binder.catalog().shownColumns().of(command))
                    .orElse(List.of());
        }

        private static Proposals filter(List<Word> words, List<String> columns, String typed) {
            FilterWords.Usage usage = FilterWords.Usage.of(words.getFirst());
            boolean column = words.size() == 1 || usage == FilterWords.Usage.SELECT;
            return switch (usage) {
                case WHERE, SORT, SELECT -> column ? columns(columns, typed) : Proposals.NONE;
                case HEAD, COUNT -> Proposals.NONE;
            };
        }

        /** Columns may be separated by commas. */
        private static Proposals columns(List<String> columns, String typed) {
            String list = typed.substring(0, typed.lastIndexOf(',') + 1);
            return Proposals.all(columns.stream().map(Proposal::of).toList())
                    .without(List.of(list.split(",")))
                    .startingWith(typed.substring(list.length()))
                    .each(proposal -> proposal.behind(list));
        }
    }
}
