package dev.quorate.kernel.command;

/**
 * How much of a word is shown where its line is stored or repeated: in the history, an echo, an error.
 * Arguments and flags declare it by their type.
 *
 * @param name shown in the list of what commands declare
 * @param rule removes the secret from a word
 */
public record Secrecy(String name, Rule rule) {

    /** Shown in place of a secret. */
    public static final String HIDDEN = "***";

    /** Shows the whole word, except for a password in a URL or a secret assigned to a variable. */
    public static final Secrecy NONE = new Secrecy("open", (word, line) -> UndeclaredWords.shown(word));

    /** Says where the secret is, such as {@code @env:PASSWORD}. The secret itself is read when its line runs. */
    public static final String FROM_ENVIRONMENT = "@env:";

    /** Like {@link #FROM_ENVIRONMENT}, for the first line of a file. */
    public static final String FROM_FILE = "@file:";

    /** Like {@link #FROM_ENVIRONMENT}, for an entry of the keychain. */
    public static final String FROM_KEYCHAIN = "@keychain:";

    /** Like {@link #FROM_ENVIRONMENT}, for a secret that the operator is asked for. The question follows. */
    public static final String ASKED = "@ask:";

    /** Shows nothing of the word, unless it only says where the secret is. */
    public static final Secrecy SECRET = new Secrecy("secret", (word, line) -> isReference(word) ? word : HIDDEN);

    /** Shows only the name in {@code name:password}. */
    public static final Secrecy LOGIN = new Secrecy("login", (word, line) -> UndeclaredWords.withoutPassword(word));

    /** Shows endpoints without the user information that may precede an {@code @}. */
    public static final Secrecy ADDRESSES =
            new Secrecy("addresses", (word, line) -> UndeclaredWords.withoutUsers(word));

    /** A value that is stored under the key before it. */
    public static final Secrecy DATA = new Secrecy("data", (word, line) -> line.value(line.before(), word));

    /** The words of a condition. They are left out of the audit log. */
    public static final Secrecy CONDITION = new Secrecy("condition", NONE.rule());

    /** Command lines. Their words are shown as if the lines had been typed. */
    public static final Secrecy LINES = new Secrecy("lines", (word, line) -> line.lines(word));

    /** The words of another program, which may be this one or etcdctl. */
    public static final Secrecy PROGRAM = new Secrecy("program", NONE.rule());

    /** The text of a command for the system's shell. */
    public static final Secrecy SHELL = new Secrecy(
            "shell", (word, line) -> UndeclaredWords.withoutValuesOfClients(UndeclaredWords.ofShell(word), line));

    private static final Line ALONE = new Line() {
        @Override
        public String before() {
            return "";
        }

        @Override
        public String value(String key, String value) {
            return UndeclaredWords.shown(value);
        }

        @Override
        public String lines(String text) {
            return text;
        }
    };

    /** Removes the secret from a word. */
    @FunctionalInterface
    public interface Rule {
        String shown(String word, Line line);
    }

    /** The line that contains a word, and what may be shown in the place it is written to. */
    public interface Line {

        /** The arguments before the word, separated by blanks. */
        String before();

        /** What is shown of {@code value}, which is stored under {@code key}. */
        String value(String key, String value);

        /** What is shown of {@code text}, which contains command lines. */
        String lines(String text);
    }

    /** Whether {@code word} says where a secret is. */
    public static boolean isReference(String word) {
        return word.startsWith(FROM_ENVIRONMENT)
                || word.startsWith(FROM_FILE)
                || word.startsWith(FROM_KEYCHAIN)
                || word.startsWith(ASKED);
    }

    /** What is shown of {@code word} as part of {@code line}. */
    public String shown(String word, Line line) {
        return rule.shown(word, line);
    }

    /** What is shown of {@code word} on its own, as in an error. */
    public String shown(String word) {
        return rule.shown(word, ALONE);
    }

    /** Whether the word contains a secret, whatever else is on the line. */
    public boolean holdsPassword() {
        return equals(SECRET) || equals(LOGIN);
    }

    /** Written out: the JVM takes milliseconds to generate this for a record, and every start uses it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Secrecy secrecy && name.equals(secrecy.name) && rule.equals(secrecy.rule);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
