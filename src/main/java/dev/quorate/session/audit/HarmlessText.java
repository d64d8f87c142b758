package dev.quorate.session.audit;

import dev.quorate.base.files.BundledFile;
import dev.quorate.kernel.command.Secrecy;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps those words of a text that are known to be harmless, and replaces each other word with {@code ***}. An error or a log line
 * can quote anything, so a secret cannot be recognized in it, but the rest can: the words of Quorate's and etcd's own messages,
 * numbers, times, IDs, addresses, and the names that the caller knows.
 */
public final class HarmlessText {

    /** For a text that Quorate has made of names, such as the title of a step. Only the form of its words is checked. */
    public static final HarmlessText OF_NAMES = new HarmlessText(_ -> true);

    private static final int MAX_WORD_LENGTH = 4000;
    private static final Pattern WORD = Pattern.compile("\\S+");

    /** Commas, quotes and brackets separate the items of a word, as in a list of URLs. */
    private static final Pattern ITEM = Pattern.compile("[^,;'\"`()\\[\\]{}<>|&\\\\]+");

    private static final Pattern TERM = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}-]*[\\p{L}\\p{N}])?");
    private static final Pattern IPV6 =
            Pattern.compile("\\[[\\p{XDigit}:.]+(?:%\\w+)?]|(?<!\\w)(?:\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}(?!\\w)");

    /** Without a login, a query, or a path that could be a token. */
    private static final String URL =
            "[a-z]+://[\\w.-]+(?::\\d+)?(?:/|/health|/metrics|/version|/members|/raft[a-z/]*)?";

    /** What etcd and systemd say with an equals sign or a colon in a word. Any other word with one may be an assignment or a login. */
    private static final Pattern PAIR = Pattern.compile(
            "(?:[\\w.-]+=)?(?:%s|(?:[\\w.-]+@)?[\\w.>-]*:\\d+)".formatted(URL)
                    + "|[a-z][a-z-]*=(?:\\d+(?:/[A-Z]+)?|exited|killed|dumped)|\\w[\\w-]*[:=](?:true|false)|[\\d:.TZ+-]+|(?:alarm|\\w*ID|CN|O)[:=][\\w.-]+");

    private static final Pattern NUMBER =
            Pattern.compile("v?\\d{1,20}|[0-9a-f]{13,16}|0x[0-9a-f]{1,16}|[sv]d[a-z]\\d?|nvme\\dn\\d(?:p\\d)?"
                    + "|\\d{1,8}t\\d{1,6}z?|(?:\\d{1,12}(?:[nµum]?s|[mhdz]|[kmgt]i?b?|b))+");

    private static final Pattern NAME =
            Pattern.compile("[^:=]*|(?:[\\w.-]+=)?" + URL + "|(?![^@]*:[^@]*@)(?!.*://)[^=,]*");

    /** Loaded on first use: most commands record no text. */
    private static final class Vocabulary {
        static final Set<String> WORDS = BundledFile.rows(HarmlessText.class, "harmless-words.txt")
                .flatMap(row -> Stream.of(row.split(" ")))
                .collect(Collectors.toSet());
    }

    private final Predicate<String> known;

    private HarmlessText(Predicate<String> known) {
        this.known = known;
    }

    /** @param names of members, hosts, files and the like; names that are made of the same parts are known too */
    public static HarmlessText knowing(Collection<String> names) {
        Set<String> parts = Stream.concat(Stream.of("etcd"), names.stream())
                .flatMap(HarmlessText::terms)
                .flatMap(term -> Stream.of(term.split("-")))
                .map(HarmlessText::unnumbered)
                .collect(Collectors.toSet());
        return new HarmlessText(term -> Vocabulary.WORDS.contains(term.replaceFirst("^etcd-", ""))
                || Vocabulary.WORDS.contains(term)
                || Stream.of(term.split("-"))
                        .allMatch(part -> parts.contains(unnumbered(part))
                                || NUMBER.matcher(part).matches()));
    }

    private static String unnumbered(String part) {
        return part.replaceFirst("(?<=\\D)\\d{1,2}$", "");
    }

    /** For the name of an option, a variable or a field, which may be any combination of known words. */
    public String ofIdentifier(String name) {
        return Stream.of(name.split("[-_ ]")).allMatch(this::isHarmless) ? name : Secrecy.HIDDEN;
    }

    /** Whether {@code word} has the form of one name, path or address, and not of an assignment, a login or a connection string. */
    public static boolean isName(String word) {
        return NAME.matcher(word.replaceAll("\\[[\\p{XDigit}:.]+]", "0")).matches();
    }

    public String of(String text) {
        return WORD.matcher(text)
                .replaceAll(word -> isHarmless(word.group()) ? Matcher.quoteReplacement(word.group()) : Secrecy.HIDDEN);
    }

    private boolean isHarmless(String word) {
        if (word.length() > MAX_WORD_LENGTH) {
            return false;
        }
        String plain = IPV6.matcher(word).replaceAll("0").replaceFirst("[.:]+$", "");
        return ITEM.matcher(plain).results().allMatch(item -> hasHarmlessForm(item.group()))
                && terms(plain).allMatch(known);
    }

    private static boolean hasHarmlessForm(String item) {
        return item.matches("[^:=]*|=+|(voters|learners)=")
                || PAIR.matcher(item).matches();
    }

    /** Known words that are joined by hyphens or underscores could be a password, so they are one term. */
    private static Stream<String> terms(String word) {
        return TERM.matcher(word.toLowerCase(Locale.ROOT).replace('_', '-'))
                .results()
                .map(MatchResult::group);
    }
}
