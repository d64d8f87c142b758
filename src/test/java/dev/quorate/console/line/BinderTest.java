package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorate.console.run.Commands;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.session.SettingName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BinderTest {

    private final Binder binder = new Commands().binder();

    private ParsedCommand bind(String text) throws BindException {
        return binder.bind(Lexer.lex(text).lines().getFirst());
    }

    private Finding refusal(String text) {
        BindException refused = catchThrowableOfType(BindException.class, () -> bind(text));
        assertThat(refused).as("%s is refused", text).isNotNull();
        return refused.fault();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a -=",
                "get a -=x",
                "-=",
                "--=",
                "get --=",
                "get a -",
                "get -w=",
                "get a --=-=",
                "get a -\u00e9="
            })
    void expectsSomethingWhateverWasTyped(String line) {
        List<Word> words = Lexer.lex(line).lines().getFirst().words();

        for (int count = 0; count < words.size(); count++) {
            Expectation expected =
                    binder.expect(words.subList(0, count), words.get(count).text());

            assertThat(expected.given()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "get k, get",
        "ge k, get",
        "member list, member list",
        "member rem x, member remove",
        "mem li, member list",
        "compact 5, compaction",
        "comp 5, compaction",
        "endpoint hea, endpoint health",
        "lock k, lock",
        "lock list, lock list"
    })
    void findsCommandsByWholeWordsAndUniquePrefixes(String line, String command) throws BindException {
        assertThat(bind(line).command().words()).isEqualTo(command);
    }

    @Test
    void locksAKeyNamedLikeTheBeginningOfASubcommand() throws BindException {
        Values values = bind("lock li");

        assertThat(values.command().words()).isEqualTo("lock");
        assertThat(values.get(Commands.NAME)).isEqualTo("li");
    }

    @Test
    void locksAKeyNamedLikeASubcommandAfterDashes() throws BindException {
        assertThat(bind("lock -- list").get(Commands.NAME)).isEqualTo("list");
    }

    @Test
    void takesMembersBeforeTheCommandOnly() throws BindException {
        assertThat(bind("@etcd1,etcd2 get k").get(GlobalOptions.AT)).containsExactly("etcd1", "etcd2");
        assertThat(bind("--hex @etcd1 get k").get(GlobalOptions.AT)).containsExactly("etcd1");
        assertThat(bind("get @k").get(Commands.KEY)).isEqualTo("@k");
        assertThat(bind("get k").get(GlobalOptions.AT)).isEmpty();
        assertThat(refusal("@ get k").message()).contains("@");
        assertThat(refusal("@etcd1").message()).isEqualTo("options were specified without a command");
    }

    @Test
    void refusesAnAmbiguousPrefixAndListsTheCandidates() {
        Finding fault = refusal("member re x");

        assertThat(fault.message()).isEqualTo("ambiguous command \"member re\"");
        assertThat(fault.remedy()).isEqualTo("it could be member remove, member replace");
    }

    @Test
    void neverLetsABooleanFlagTakeTheNextWord() throws BindException {
        Values values = bind("get --prefix foo");

        assertThat(values.get(Commands.PREFIX)).isTrue();
        assertThat(values.get(Commands.KEY)).isEqualTo("foo");
    }

    @Test
    void takesTrueAndFalseAfterEquals() throws BindException {
        assertThat(bind("get foo --prefix=false").get(Commands.PREFIX)).isFalse();
        assertThat(bind("get foo --prefix=true").get(Commands.PREFIX)).isTrue();
        assertThat(refusal("get foo --prefix=yes").message())
                .isEqualTo("invalid value \"yes\" for --prefix: must be true or false");
    }

    @Test
    void takesNegativeNumbersAsValuesAndArguments() throws BindException {
        assertThat(bind("put k -5").get(Commands.VALUE)).contains("-5");
        assertThat(bind("put k -.5").get(Commands.VALUE)).contains("-.5");
        assertThat(bind("get k --rev -1").get(Commands.REV)).isEqualTo(-1);
        assertThat(bind("get k --rev=-1").get(Commands.REV)).isEqualTo(-1);
    }

    @Test
    void takesAnyWordAfterDashesAsItIs() throws BindException {
        Values values = bind("get foo -- -w");

        assertThat(values.get(Commands.END)).contains("-w");
        assertThat(values.wordsAfterDashes()).containsExactly("-w");
        assertThat(bind("put k -- --prefix").get(Commands.VALUE)).contains("--prefix");
    }

    @Test
    void keepsCommandAndKeysApartAtDashes() throws BindException {
        Values values = bind("watch foo --prefix -- echo -n hi");

        assertThat(values.get(Commands.REST)).containsExactly("foo", "echo", "-n", "hi");
        assertThat(values.wordsAfterDashes()).containsExactly("echo", "-n", "hi");
    }

    @Test
    void takesADashAloneAsAWord() throws BindException {
        assertThat(bind("put k -").get(Commands.VALUE)).contains("-");
    }

    @Test
    void letsAFlagTakeAWordThatBeginsWithADash() throws BindException {
        assertThat(bind("member add x --peer-urls -y").get(Commands.PEER_URLS)).containsExactly("-y");
    }

    @ParameterizedTest
    @CsvSource({"-w json", "-wjson", "-w=json", "--write-out json", "--write-out=json", "-w JSON"})
    void understandsEachSpellingOfAFlagWithAValue(String flag) throws BindException {
        ParsedCommand parsed = bind("get k " + flag);

        assertThat(parsed.settings().find(SettingName.WRITE_OUT).orElseThrow()).isEqualToIgnoringCase("json");
    }

    @Test
    void understandsShortFlagsInOneWord() throws BindException {
        Values values = bind("get k -abl5");

        assertThat(values.get(Commands.ALL)).isTrue();
        assertThat(values.get(Commands.BRIEF)).isTrue();
        assertThat(values.get(Commands.LIMIT)).isEqualTo(5);
    }

    @Test
    void bindsFlagsOfTwoWordCommands() throws BindException {
        assertThat(bind("member list --keys-only").given(Commands.KEYS_ONLY)).isTrue();
        assertThat(bind("member --keys-only list").given(Commands.KEYS_ONLY)).isTrue();
    }

    @Test
    void takesFlagsBeforeTheCommand() throws BindException {
        ParsedCommand parsed = bind("--endpoints a,b --hex get --prefix k --endpoints c");

        assertThat(parsed.get(Commands.KEY)).isEqualTo("k");
        assertThat(parsed.settings().find(SettingName.ENDPOINTS)).contains("a,b,c");
        assertThat(parsed.settings().find(SettingName.HEX)).contains("true");
    }

    @Test
    void readsClusterAsTheCommandsOwnFlagWhereItHasOne() throws BindException {
        assertThat(bind("endpoint health --cluster").get(Commands.CLUSTER)).isTrue();
        assertThat(bind("endpoint --cluster health").get(Commands.CLUSTER)).isTrue();
        assertThat(bind("get k --cluster prod").settings().find(SettingName.CONTEXT))
                .contains("prod");
        assertThat(bind("--cluster prod endpoint health").settings().find(SettingName.CONTEXT))
                .contains("prod");
    }

    @Test
    void keepsDefaultsAndTheLastOfRepeatedValuesAndAllOfLists() throws BindException {
        assertThat(bind("get k").get(Commands.LIMIT)).isEqualTo(10);
        assertThat(bind("get k --limit 1 --limit 2").get(Commands.LIMIT)).isEqualTo(2);
        assertThat(bind("member add x --peer-urls a --peer-urls b,c").get(Commands.PEER_URLS))
                .containsExactly("a", "b", "c");
    }

    @Test
    void understandsChoicesInAnyCase() throws BindException {
        assertThat(bind("get k --order DESCEND").get(Commands.ORDER)).isEqualTo(Commands.Order.DESCEND);
        assertThat(bind("get k --order descend").get(Commands.ORDER)).isEqualTo(Commands.Order.DESCEND);
    }

    @Test
    void takesAnEmptyWordAsAnArgument() throws BindException {
        assertThat(bind("del '' --prefix").get(Commands.KEY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gte k                  | 1 | unknown command "gte"                                   | did you mean get?
        member lsit            | 8 | unknown command "member lsit"                           | did you mean member list?
        snapshot svae f        | 10| unknown command "snapshot svae"                         | did you mean snapshot save?
        get k --prefx          | 7 | unknown flag --prefx for get                            | did you mean --prefix?
        get k --limit=1 --foo=2| 17| unknown flag --foo for get                              | to list the flags, run help get
        put k -x               | 7 | unknown flag -x for put                                 | to list the flags, run help put; put -- before a value that starts with -
        del                    | 1 | del needs <key>                                         | usage: del <key> [range_end] [flags]
        compaction             | 1 | compaction needs <revision>                             | usage: compaction <revision>
        get a b c              | 9 | unexpected argument "c" for get                         | usage: get <key> [range_end] [flags]
        lock list x --hex      | 11| unexpected argument "x" for lock list                   | usage: lock list
        compaction five        | 12| invalid value "five" for <revision>: expected an integer |
        get k --limit ten      | 7 | invalid value "ten" for --limit: expected an integer     |
        get k --order asend    | 7 | invalid value "asend" for --order: must be one of ascend, descend | did you mean ascend?
        get k --limit          | 7 | --limit needs a value                                   | write --limit INT
        member zzz             | 8 | unknown command "member zzz"                            | the subcommands of member are list, add, remove, replace
        member get             | 8 | unknown command "member get"                            | did you mean get?
        mkdir d                | 1 | unknown command "mkdir"                                 | etcd has no directories; create the keys directly with put
        --hex                  | 1 | options were specified without a command                                | to list the commands, run help
        get k --cert ''        | 7 | invalid value "" for --cert: the file name is empty           |
        """)
    void namesWhatIsWrongWhereItStandsAndWhatWasMeant(String line, int column, String message, String hint) {
        Finding fault = refusal(line);

        assertThat(fault.message()).isEqualTo(message);
        assertThat(fault.remedy()).isEqualTo(Objects.requireNonNullElse(hint, ""));
        assertThat(fault.position().column()).isEqualTo(column);
    }

    @ParameterizedTest
    @CsvSource({"member, member", "member --help, member", "get --help, get", "get -h, get", "get --nope=1 k -h, "})
    void asksForHelpWithABareGroupOrTheFlag(String line, String topic) throws BindException {
        if (topic == null) {
            assertThat(refusal(line).message()).startsWith("unknown flag --nope");
            return;
        }
        ParsedCommand bound = bind(line);

        assertThat(bound.command().words()).isEqualTo("help");
        assertThat(bound.arguments().values()).containsExactly(List.of(topic));
    }

    @ParameterizedTest
    @CsvSource({
        "ls /a, get, 'in quorate, the command for ls is \"get --prefix --keys-only\"'",
        "etcdctl get k, get, you do not need to type etcdctl in quorate",
        "ETCDCTL_API=3 etcdctl get k, get, you do not need to type etcdctl in quorate"
    })
    void runsOldSpellingsWithARemark(String line, String command, String remark) throws BindException {
        ParsedCommand bound = bind(line);

        assertThat(bound.command().words()).isEqualTo(command);
        assertThat(bound.remark()).isEqualTo(Optional.of(remark));
    }

    @Test
    void listsAllKeysForLsAlone() throws BindException {
        Values values = bind("ls");

        assertThat(values.get(Commands.KEY)).isEmpty();
        assertThat(values.get(Commands.PREFIX)).isTrue();
    }

    @Test
    void tellsStartOptionsFromLines() throws BindException {
        assertThat(binder.bindStart(SourceText.ofArguments(List.of("-c", "get a", "--set", "x=1,2"))))
                .map(start -> start.get(StartOptions.LINES))
                .contains(Optional.of("get a"));
        assertThat(binder.bindStart(SourceText.ofArguments(List.of("--endpoints", "a"))))
                .isPresent();
        assertThat(binder.bindStart(SourceText.ofArguments(List.of("get", "a"))))
                .isEmpty();
        assertThat(binder.bindStart(SourceText.ofArguments(List.of("--help")))).isEmpty();
    }
}
