package dev.quorate.console.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.terminal.TerminalDriver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Types every kind of change, in the order of a seed. Like an operator, it copies IDs and revisions from the screen. */
final class GeneratedSession {

    /** The console switches the keypad mode when it begins to read a line. */
    private static final String READING = "\033[?1h";

    private static final List<String> VALUES =
            List.of("plain", "'two words'", "'$HOME'", "\"it's\"", "'***'", "ü", "7");

    private final TerminalDriver console;
    private final Random random;
    private int count;

    private interface Action {
        void run() throws InterruptedException;
    }

    GeneratedSession(TerminalDriver console, long seed) {
        this.console = console;
        this.random = new Random(seed);
    }

    void typeAll() throws InterruptedException {
        List<Action> kinds = List.of(
                this::lease,
                this::revoke,
                this::transaction,
                this::compaction,
                this::revert,
                this::typedValue,
                this::range,
                this::edit,
                this::member,
                this::block,
                this::user,
                this::document);
        List<Action> actions = new ArrayList<>(kinds);
        actions.add(this::lease);
        Collections.shuffle(actions, random);
        for (Action action : actions) {
            count++;
            action.run();
        }
    }

    /** Returns what was printed until the next prompt or question. */
    String type(String line) throws InterruptedException {
        return send(line + "\r");
    }

    private String send(String keys) throws InterruptedException {
        int begin = console.transcript().length();
        console.type(keys)
                .await("the prompt after " + keys, _ -> console.transcript().indexOf(READING, begin) >= 0);
        String shown = console.transcript().substring(begin).replaceAll("\\e\\[[?\\d;]*[a-zA-Z]", "");
        assertThat(shown).doesNotContain("Error:", "may not replay");
        return shown;
    }

    private String copy(String command, String pattern) throws InterruptedException {
        return Pattern.compile(pattern)
                .matcher(type(command))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String key() {
        return "/k/" + count;
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the revision. */
    private String put(String key) throws InterruptedException {
        return copy("put " + key + " " + oneOf(VALUES) + " -w fields", "\"Revision\" : (\\d+)");
    }

    /** Each lease has its own TTL, by which it is recognized on the other cluster. */
    private String grant() throws InterruptedException {
        return copy("lease grant " + (9000 + count), "lease (\\p{XDigit}{16}) granted");
    }

    private void lease() throws InterruptedException {
        String id = grant();
        type("put " + key() + " leased --lease" + oneOf(List.of(" ", "=", " 0x")) + id);
        type("txn --compare 'lease(\"%1$s\") = \"%2$s\"' --then \"put %1$s/too v --lease=%2$s\"".formatted(key(), id));
    }

    private void revoke() throws InterruptedException {
        String id = grant();
        type("put " + key() + " doomed --lease " + id);
        type(oneOf(List.of("lease keep-alive --once ", "lease timetolive ")) + id);
        type(oneOf(List.of("", "etcdctl ")) + "lease revoke " + id);
    }

    private void transaction() throws InterruptedException {
        String comparison = "mod(\"%s\") %s \"%s\"".formatted(key(), oneOf(List.of("=", ">")), put(key()));
        for (String line : List.of(
                oneOf(List.of("txn", "txn -i")),
                comparison,
                "",
                "put " + key() + " " + oneOf(VALUES),
                "",
                "del " + key(),
                "")) {
            type(line);
        }
    }

    private void document() throws InterruptedException {
        type("txn <<'END'\rcreate(\"%1$s\") = \"%2$s\"\r\rput %1$s \"$5 a\"\rEND".formatted(key(), put(key())));
    }

    private void compaction() throws InterruptedException {
        String revision = put(key());
        put("/shared");
        type(oneOf(List.of("compaction " + revision, "compact --physical " + revision, "compaction --keep 2")));
        type("yes");
    }

    private void revert() throws InterruptedException {
        String revision = put(key());
        type("put " + key() + " mistake");
        type("get " + key() + " --rev=" + revision);
        type("kv revert --yes " + oneOf(List.of("--last", key() + " --rev " + revision)));
    }

    private void typedValue() throws InterruptedException {
        type("put " + key());
        type("- " + oneOf(VALUES));
        send("\004");
    }

    /** The editor appends a line. */
    private void edit() throws InterruptedException {
        type("put " + key() + " first --lease " + grant());
        type("edit " + key());
    }

    private void range() throws InterruptedException {
        put(key() + "/a");
        put(key() + "/c");
        type("del %1$s/a %1$s/b --yes".formatted(key()));
    }

    /** The URLs are Unix sockets that do not exist, so etcd contacts nobody. */
    private void member() throws InterruptedException {
        String id = copy(
                "member add extra --learner --yes --peer-urls unix://absent:" + count, "Member +(\\p{XDigit}+) added");
        type("member update " + id + " --yes --peer-urls unix://moved:" + count);
        type("member remove --yes " + id);
    }

    private void block() throws InterruptedException {
        type("let name = " + count);
        type("for n in a b; put /block/$name/$n v --lease " + grant() + "; end");
    }

    private void user() throws InterruptedException {
        type("user add ann");
        type("typed-in");
        assertThat(type("typed-in")).contains("export SECRET_1");
        type("user passwd ann");
        type("typed-in");
        assertThat(type("typed-in")).contains("export SECRET_2");
    }
}
