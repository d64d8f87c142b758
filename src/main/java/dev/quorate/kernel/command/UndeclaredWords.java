package dev.quorate.kernel.command;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes secrets from words that no command of quorate declares: words of commands that run on hosts, and mistyped
 * ones. It finds them by the usual names of flags and variables.
 */
public final class UndeclaredWords {

    /** A variable set before a command, as in a shell: {@code NAME=value}. */
    private static final Pattern VARIABLE = Pattern.compile("([A-Z][A-Z0-9_]*=)(.*)", Pattern.DOTALL);

    private static final Pattern USERS = Pattern.compile("([\"']?(?:[A-Za-z]*:?/+)?[^:@/,]*:).*@", Pattern.DOTALL);

    /** A word of a shell command, with its quotes. Possessive, because Java's regular expressions recurse otherwise. */
    private static final Pattern SHELL_WORD =
            Pattern.compile("(?:\\\\.|'[^']*+'?+|\"(?:\\\\.|[^\"\\\\])*+\"?+|[^\\s'\"\\\\]++|\\\\$)++", Pattern.DOTALL);

    /** The arguments of etcdctl or quorate within a shell command. */
    private static final Pattern CLIENT =
            Pattern.compile("(?<=\\b(?:etcdctl|quorate) )(?:\\\\.|'[^']*+'|\"[^\"]*+\"|[^;|&<>()\\n'\"\\\\]++)++");

    private UndeclaredWords() {}

    /** {@code text} of a shell command, in which lines of etcdctl and quorate are shown as if they were typed here. */
    static String withoutValuesOfClients(String text, Secrecy.Line line) {
        return CLIENT.matcher(text).replaceAll(found -> {
            String words = found.group().stripTrailing();
            return Matcher.quoteReplacement(line.lines(words) + found.group().substring(words.length()));
        });
    }

    /** The words of a program's command line, with {@code ***} in place of secrets. */
    public static List<String> shown(List<String> words) {
        List<String> shown = new ArrayList<>(words.size());
        Secrecy awaited = Secrecy.NONE;
        for (String word : words) {
            int value = word.startsWith("-") ? word.indexOf('=') + 1 : 0;
            Secrecy flag = ofFlag(value == 0 ? word : word.substring(0, value - 1));
            boolean follows = !awaited.equals(Secrecy.NONE);
            shown.add(follows ? awaited.shown(word) : word.substring(0, value) + shown(flag, word, value));
            awaited = follows || value > 0 ? Secrecy.NONE : flag;
        }
        return shown;
    }

    /** The text of a shell command, with {@code ***} in place of secrets. */
    static String ofShell(String text) {
        List<String> words =
                SHELL_WORD.matcher(text).results().map(MatchResult::group).toList();
        Iterator<String> shown = shown(words).iterator();
        return SHELL_WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(closed(shown.next())));
    }

    /** {@code word} with the closing quote that was hidden with its secret. */
    private static String closed(String word) {
        for (char quote : new char[] {'\'', '"'}) {
            boolean open = word.chars().filter(character -> character == quote).count() % 2 == 1;
            if (open && word.endsWith(Secrecy.HIDDEN)) {
                return word + quote;
            }
        }
        return word;
    }

    private static String shown(Secrecy flag, String word, int value) {
        return value == 0 ? shown(word) : flag.shown(word.substring(value));
    }

    /** The secrecy of a flag's value, by the name of the flag including its dashes. */
    public static Secrecy ofFlag(String flag) {
        if (flag.equals("-u")) {
            return Secrecy.LOGIN;
        }
        return flag.startsWith("--") && !flag.startsWith("--no-") ? of(flag) : Secrecy.NONE;
    }

    private static Secrecy of(String name) {
        if (name.matches(".*(password|passphrase|token|secret)")) {
            return Secrecy.SECRET;
        }
        if (name.endsWith("endpoints")) {
            return Secrecy.ADDRESSES;
        }
        return name.endsWith("user") || name.endsWith("username") ? Secrecy.LOGIN : Secrecy.NONE;
    }

    /** A word that is not the value of a flag, without the secret in a variable or the password in a URL. */
    static String shown(String word) {
        Matcher variable = VARIABLE.matcher(word);
        if (!variable.matches()) {
            return withoutUserInfo(word);
        }
        String name = variable.group(1).toLowerCase(Locale.ROOT);
        return variable.group(1) + of(name.substring(0, name.length() - 1)).shown(variable.group(2));
    }

    static String withoutPassword(String login) {
        int colon = login.indexOf(':');
        boolean open = colon < 0 || Secrecy.isReference(login.substring(colon + 1));
        return open ? login : login.substring(0, colon + 1) + Secrecy.HIDDEN;
    }

    /** Endpoints without the user information before an {@code @}, whether they have a scheme or not. */
    static String withoutUsers(String endpoints) {
        Matcher users = USERS.matcher(endpoints);
        return users.lookingAt() ? users.group(1) + Secrecy.HIDDEN + endpoints.substring(users.end() - 1) : endpoints;
    }

    /** {@code https://name:password@host} without the password. */
    private static String withoutUserInfo(String word) {
        int scheme = word.indexOf("://");
        int at = word.lastIndexOf('@');
        int colon = word.indexOf(':', scheme + 3);
        if (scheme < 0 || at < 0 || colon < 0 || colon > at) {
            return word;
        }
        return word.substring(0, colon + 1) + Secrecy.HIDDEN + word.substring(at);
    }
}
