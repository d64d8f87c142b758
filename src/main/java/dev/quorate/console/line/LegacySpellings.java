package dev.quorate.console.line;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Spellings that people know from elsewhere: from version 2 of etcdctl, from other key-value tools, and from pasted lines
 * that begin with {@code etcdctl}. They run as the current command, with a remark, unless a command has that name. If no
 * current command does the same, they are refused with advice.
 */
public final class LegacySpellings {

    /** A line with the current spelling, and a remark for the operator. */
    public record Rewritten(SourceText line, String remark) {}

    /**
     * @param words the current command
     * @param without the argument to add if the line has none, or {@code null}
     * @param trailing words to add at the end of the line
     */
    private record Spelling(List<String> words, @Nullable String without, List<String> trailing) {

        static Spelling of(String words) {
            return new Spelling(List.of(words.split(" ")), null, List.of());
        }

        String shown() {
            return String.join(" ", words) + (trailing.isEmpty() ? "" : " " + String.join(" ", trailing));
        }
    }

    private static final Spelling LIST = new Spelling(List.of("get"), "", List.of("--prefix", "--keys-only"));

    private static final Map<String, Spelling> TODAY = Map.of(
            "ls",
            LIST,
            "backup",
            Spelling.of("snapshot save"),
            "transcript",
            new Spelling(List.of("recover", "timeline"), null, List.of("--all")),
            "quit",
            Spelling.of("exit"),
            "?",
            Spelling.of("help"));

    private static final String SEARCH =
            "to search keys and values, run get PREFIX --search TEXT; use '' as the prefix for all keys";

    private static final String DELETE =
            "to delete a key, run del KEY; with two keys, del deletes the range between them";

    private static final Map<String, String> ADVICE = Map.ofEntries(
            Map.entry(
                    "mk",
                    "to create a key only if it does not exist, use: txn --compare 'create(\"KEY\") = \"0\"' --then 'put KEY VALUE'; put KEY VALUE also overwrites"),
            Map.entry("cluster-health", "to check all members, run status, or endpoint health --cluster"),
            Map.entry("source", "to run a script, use run FILE"),
            Map.entry("logout", "to close the console, run exit"),
            Map.entry("rm", DELETE),
            Map.entry("delete", DELETE),
            Map.entry("mkdir", "etcd has no directories; create the keys directly with put"),
            Map.entry("rmdir", "etcd has no directories; to delete all keys with a prefix, run del PREFIX --prefix"),
            Map.entry("setdir", "etcd has no directories; create the keys directly with put"),
            Map.entry("updatedir", "etcd has no directories; to keep expiring keys alive, run lease keep-alive LEASE"),
            Map.entry("update", "to create or update a key, run put KEY VALUE"),
            Map.entry("exec-watch", "to run a command for each event, use watch KEY -- COMMAND"),
            Map.entry("migrate", "etcd 3.5 and newer do not keep v2 keys; use etcdctl 3.4 to migrate them"),
            Map.entry("keys", "to list one level of keys, run ls; to list all keys, run get '' --prefix --keys-only"),
            Map.entry(
                    "import",
                    "to load keys from a file, run kv import FILE; to copy them from another cluster, use make-mirror"),
            Map.entry("undo", "to undo the last write from this machine, run kv revert --last"),
            Map.entry("login", "to log in, run set user NAME, which asks for the password"),
            Map.entry("member restart", "to restart one member, run cluster restart --member NAME"),
            Map.entry("member start", "to start the stopped members, run cluster up --start-only"),
            Map.entry("member defrag", "to defragment one member, run @NAME defrag"),
            Map.entry("member logs", "to read the log of one member, run host logs NAME"),
            Map.entry("member status", "to see the state of each member, run status"),
            Map.entry("find", SEARCH),
            Map.entry("grep", SEARCH),
            Map.entry("search", SEARCH));

    /** The first words of etcdctl's commands. */
    private static final Set<String> ETCDCTL = Set.of(("alarm auth check compaction defrag del elect endpoint get help"
                    + " lease lock make-mirror member move-leader put role snapshot txn user version watch")
            .split(" "));

    private LegacySpellings() {}

    /**
     * Whether etcdctl has a command or group {@code root}. An abbreviation that matches only one of these stands for it,
     * however many commands we add.
     */
    static boolean isOfEtcdctl(String root) {
        return ETCDCTL.contains(root);
    }

    /** What to do instead of the command {@code word}, if people know it from elsewhere. */
    static Optional<String> advice(String word) {
        return Optional.ofNullable(ADVICE.get(word));
    }

    /** Advice for an invalid argument of the command {@code words}, if another command was probably meant. */
    static Optional<String> adviceOnArgument(String words) {
        return words.equals("set") ? Optional.of("to write a key: put KEY VALUE") : Optional.empty();
    }

    public static Optional<Rewritten> rewrite(SourceText line, CommandCatalog catalog) {
        List<Word> words = withoutProgram(line.words());
        Word first = words.getFirst();
        Optional<Spelling> today = first.data() ? Optional.empty() : today(first.text(), catalog);
        if (today.isPresent()) {
            SourceText rewritten = line.saying(replace(words, today.get()));
            return Optional.of(new Rewritten(
                    rewritten,
                    "in quorate, the command for " + first.text() + " is \""
                            + today.get().shown() + "\""));
        }
        if (words.size() == line.words().size()) {
            return Optional.empty();
        }
        String program =
                line.words().get(line.words().size() - words.size() - 1).text();
        return Optional.of(new Rewritten(line.saying(words), "you do not need to type " + program + " in quorate"));
    }

    /** The spellings that run with the commands of {@code catalog}. */
    static Stream<OtherWords.Other> known(CommandCatalog catalog) {
        return TODAY.keySet().stream()
                .flatMap(word -> today(word, catalog).stream()
                        .map(today -> new OtherWords.Other(word, about(today), today.words())));
    }

    private static String about(Spelling today) {
        return today.equals(LIST)
                ? "In a terminal, lists one level of keys with their sizes; otherwise short for " + today.shown()
                : "Short for " + today.shown();
    }

    /** {@code words}, an incomplete line, with the words of the current command. */
    static List<Word> begun(List<Word> words, CommandCatalog catalog) {
        return today(words.getFirst().text(), catalog)
                .map(today -> replace(words, new Spelling(today.words(), null, List.of())))
                .orElse(words);
    }

    /** What {@code line} means at a terminal, if that differs: {@code ls} lists one level there. */
    static Optional<SourceText> atTerminal(SourceText line) {
        Word first = line.words().getFirst();
        return first.text().equals("ls") && !first.data() && line.parts().isEmpty()
                ? Optional.of(line.saying(replace(line.words(), Spelling.of("tree --list"))))
                : Optional.empty();
    }

    private static Optional<Spelling> today(String word, CommandCatalog catalog) {
        if (catalog.root().child(word).isPresent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(TODAY.get(word))
                .filter(spelling ->
                        catalog.find(String.join(" ", spelling.words())).isPresent());
    }

    /** Drops {@code ETCDCTL_API=3 etcdctl} and {@code quorate} before a line that was meant for a shell. */
    private static List<Word> withoutProgram(List<Word> words) {
        int begin = 0;
        while (begin < words.size() - 1 && words.get(begin).text().startsWith("ETCDCTL_API=")) {
            begin++;
        }
        String first = words.get(begin).text();
        boolean program = first.equals("etcdctl") || first.equals("quorate");
        if (program && begin < words.size() - 1) {
            return words.subList(begin + 1, words.size());
        }
        return words;
    }

    private static List<Word> replace(List<Word> words, Spelling today) {
        Word first = words.getFirst();
        List<Word> replaced = new ArrayList<>();
        for (String word : today.words()) {
            replaced.add(instead(first, word));
        }
        replaced.addAll(words.subList(1, words.size()));
        if (today.without() != null && words.size() == 1) {
            replaced.add(instead(first, today.without()));
        }
        for (String word : today.trailing()) {
            replaced.add(instead(first, word));
        }
        return replaced;
    }

    private static Word instead(Word word, String text) {
        return new Word(text, word.start(), word.end(), word.line(), word.column(), word.quoted());
    }
}
