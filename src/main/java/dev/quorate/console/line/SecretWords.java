package dev.quorate.console.line;

import dev.quorate.base.failure.Nearest;
import dev.quorate.console.line.Lexed.Unfinished;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.UndeclaredWords;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.audit.SecretRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the words of a line that hold a secret, and the text to show instead, from the declaration of its command. It reads
 * a line as the {@link Binder} does. An invalid line may hold secrets too, so its unknown words are replaced with what was
 * probably meant.
 *
 * @param rule decides by its key whether a value is secret
 */
public record SecretWords(CommandCatalog catalog, SecretRule rule) {

    /** How to show surplus arguments of {@code command}. They may be secret: a password may follow a user name. */
    public static Secrecy ofSurplus(CommandSpec command) {
        if (command.arguments().isEmpty()) {
            return Secrecy.NONE;
        }
        Secrecy last = command.arguments().getLast().type().secrecy();
        return last.equals(Secrecy.LOGIN) ? Secrecy.SECRET : last;
    }

    /**
     * {@code text}, which may be several lines, without its secrets. It ends before a here-document that may hold one,
     * because the line or the document has a name like one.
     */
    public String without(String text) {
        Lexed lexed = Lexer.lex(text);
        boolean open =
                lexed.unfinished().filter(Unfinished.HERE_DOCUMENT::equals).isPresent();
        for (SourceText line : lexed.lines()) {
            int end = text.indexOf('\n', line.words().getLast().end());
            Optional<String> below = open && end >= 0 ? Optional.of(text.substring(end)) : line.input();
            if (end >= 0
                    && below.filter(document -> rule.hides(line.text() + "\n" + document))
                            .isPresent()) {
                return without(text.substring(0, end)) + "\n" + Secrecy.HIDDEN;
            }
        }
        return without(text, lexed.lines());
    }

    private String without(String text, List<SourceText> lines) {
        List<Word> words = new ArrayList<>();
        Map<Word, String> shown = new HashMap<>();
        for (SourceText line : lines) {
            words.addAll(line.words());
            shown.putAll(of(line));
            for (Word command : line.shellCommands()) {
                words.add(command);
                shown.put(command, ofShell(command));
            }
        }
        StringBuilder safe = new StringBuilder(text);
        for (Word word : words.reversed()) {
            String written = shown.getOrDefault(word, word.text());
            if (!word.text().equals(written)) {
                safe.replace(word.start(), word.end(), written);
            }
        }
        return safe.toString();
    }

    private String ofShell(Word command) {
        return Secrecy.SHELL.shown(command.text(), new WordContext("", this));
    }

    /** The text to show for each word of {@code line}, except for the command words of an old spelling and the words of a statement before its line or value. */
    public Map<Word, String> of(SourceText line) {
        List<Word> words = line.words();
        if (words.size() > 3
                && line.texts().getFirst().equals("let")
                && line.texts().get(2).equals("=")) {
            Map<Word, String> shown = of(line.saying(words.subList(3, words.size())));
            if (words.size() == 4 && rule.hides(words.get(1).text())) {
                shown.put(words.get(3), Secrecy.HIDDEN);
            }
            return shown;
        }
        if (words.size() > 1 && line.texts().getFirst().equals("on-error")) {
            return of(line.saying(words.subList(1, words.size())));
        }
        return of(LegacySpellings.rewrite(line, catalog)
                .map(LegacySpellings.Rewritten::line)
                .orElse(line)
                .words());
    }

    private Map<Word, String> of(List<Word> words) {
        Map<Word, String> shown = of(words, new GuessedWords(true));
        of(words, new GuessedWords(false))
                .forEach((word, text) -> shown.merge(word, text, (one, other) -> lesser(word, one, other)));
        return shown;
    }

    private static String lesser(Word word, String one, String other) {
        return one.equals(word.text()) || other.equals(Secrecy.HIDDEN) ? other : one;
    }

    private Map<Word, String> of(List<Word> words, GuessedWords unknown) {
        Map<Word, String> shown = new HashMap<>();
        words.forEach(word -> shown.put(word, Secrecy.NONE.shown(word.text())));
        Scan scan = scan(words, unknown);
        List<Flag<?>> own = scan.node().command().map(CommandSpec::flags).orElse(List.of());
        for (Scan.Given given : scan.given()) {
            Flag<?> flag = Scan.meant(own, given).orElse(given.flag());
            if (flag.takesWord()) {
                shown.put(given.holder(), shown(flag, given));
            }
        }
        scan.node().command().ifPresent(command -> arguments(command, scan, shown));
        return shown;
    }

    private Scan scan(List<Word> words, GuessedWords unknown) {
        try {
            return new Scan(catalog.root(), StartOptions.flags(), unknown).all(words);
        } catch (BindException e) {
            throw new IllegalStateException("a guess refused a word", e);
        }
    }

    /** The text to show for {@code value} of {@code flag}. */
    public String of(Flag<?> flag, String value) {
        return flag.type().secrecy().shown(value, new WordContext("", this));
    }

    private String shown(Flag<?> flag, Scan.Given given) {
        String text = given.holder().text();
        return text.substring(0, text.length() - given.value().length()) + of(flag, given.value());
    }

    private void arguments(CommandSpec command, Scan scan, Map<Word, String> shown) {
        List<Word> words = scan.positionals();
        int next = 0;
        for (Argument<?> argument : command.arguments()) {
            int end = next + argument.takes(words.size() - next);
            Secrecy secrecy = argument.type().secrecy();
            show(words, next, end, secrecy, shown);
            if (secrecy.equals(Secrecy.PROGRAM)) {
                int program =
                        scan.dashes() ? words.size() - scan.wordsAfterDashes().size() : next;
                shown.putAll(of(words.subList(Math.max(next, program), end)));
                words.subList(next, end).forEach(word -> shown.computeIfPresent(word, this::asCommandLine));
            }
            next = end;
        }
        show(words, next, words.size(), ofSurplus(command), shown);
    }

    /** A word of another program may be a whole command line, as in {@code host exec 'etcdctl --user a:b get c'}. */
    private String asCommandLine(Word word, String shown) {
        if (word.text().chars().noneMatch(Character::isWhitespace)) {
            return shown;
        }
        String safe = Secrecy.SHELL.shown(without(shown));
        return safe.equals(shown) ? safe : Secrecy.HIDDEN;
    }

    private void show(List<Word> words, int start, int end, Secrecy secrecy, Map<Word, String> shown) {
        for (int index = start; index < end; index++) {
            String before = String.join(
                    " ", words.subList(0, index).stream().map(Word::text).toList());
            Word word = words.get(index);
            shown.put(word, secrecy.shown(word.text(), new WordContext(before, this)));
        }
    }

    private record WordContext(String before, SecretWords words) implements Secrecy.Line {

        @Override
        public String value(String key, String value) {
            return words.rule.hides(key) ? Secrecy.HIDDEN : Secrecy.NONE.shown(value);
        }

        @Override
        public String lines(String text) {
            String shown = words.without(text);
            return shown.equals(text) ? shown : Secrecy.HIDDEN;
        }
    }

    /**
     * Replaces an unknown word with what was probably meant, so that the secrets of a mistyped line are hidden too.
     *
     * @param corrects whether an unknown command word is replaced with the nearest one that may take a secret; otherwise it is
     *     skipped
     */
    private record GuessedWords(boolean corrects) implements UnknownWords {

        @Override
        public CommandNode command(CommandNode group, Word word, List<CommandNode> candidates) {
            if (!corrects) {
                return group;
            }
            List<String> known = group.children().stream()
                    .filter(child -> child.commands().stream().anyMatch(GuessedWords::takesSecret))
                    .map(CommandNode::word)
                    .toList();
            return Nearest.to(word.text(), known).flatMap(group::child).orElse(group);
        }

        /**
         * Returns a flag of the same name from any command. If there is none, returns a flag with a secret value if the name
         * suggests one, otherwise the nearest flag that takes a password, otherwise a flag without a value.
         */
        @Override
        public Flag<?> flag(CommandNode node, Word word, String name) {
            List<Flag<?>> known = known(node);
            Optional<Flag<?>> same = Scan.flagIn(known, name);
            if (same.isPresent()) {
                return same.get();
            }
            Secrecy byName = UndeclaredWords.ofFlag(name);
            if (!byName.equals(Secrecy.NONE)) {
                return Flag.optional(name.replaceFirst("^-+", ""), ValueTypes.BYTES.keeping(byName), "");
            }
            return Nearest.to(name, known.stream().map(Flag::toString).toList())
                    .flatMap(nearest -> Scan.flagIn(known, nearest))
                    .filter(flag -> flag.type().secrecy().holdsPassword())
                    .orElseGet(() -> Flag.bool(name, ""));
        }

        private static boolean takesSecret(CommandSpec command) {
            return Stream.concat(
                            command.arguments().stream().map(Argument::type),
                            command.flags().stream().map(Flag::type))
                    .anyMatch(type -> !type.secrecy().equals(Secrecy.NONE));
        }

        private static List<Flag<?>> known(CommandNode node) {
            List<Flag<?>> known = new ArrayList<>(GlobalOptions.ALL);
            known.addAll(StartOptions.flags());
            node.commands().forEach(command -> known.addAll(command.flags()));
            return known;
        }
    }
}
