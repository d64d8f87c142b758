package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.console.line.Lexed.Unfinished;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LexerTest {

    private static List<String> words(String text) {
        Lexed lexed = Lexer.lex(text);
        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines()).hasSize(1);
        return lexed.lines().getFirst().texts();
    }

    @Test
    void splitsAtSpaces() {
        assertThat(words("  put \t key   value ")).containsExactly("put", "key", "value");
    }

    @Test
    void keepsJsonInSingleQuotesWhole() {
        assertThat(words("put k '{\"a\": [1, 2], \"b\": \"c d\"}'"))
                .containsExactly("put", "k", "{\"a\": [1, 2], \"b\": \"c d\"}");
    }

    @Test
    void leavesEverythingAloneInSingleQuotes() {
        assertThat(words("put k 'a\\n$x`y\"#;'")).containsExactly("put", "k", "a\\n$x`y\"#;");
    }

    @Test
    void escapesOnlyFourCharactersInDoubleQuotes() {
        assertThat(words("put k \"a\\\"b\\\\c\\$d\\`e\\nf\"")).containsExactly("put", "k", "a\"b\\c$d`e\\nf");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "$'a\\n\\r\\t\\\\\\'\\\"b'|61:0a:0d:09:5c:27:22:62",
                "$'\\xfd'|fd",
                "$'\\x0'|00",
                "$'\\xc3\\xa9'|c3:a9",
                "$'\\xc3'$'\\xa9'|c3:a9",
                "$'\\u00e9'|c3:a9",
                "$'\\U0001f600\\ud83d\\ude00'|f0:9f:98:80:f0:9f:98:80",
                "$'\\0\\101\\377'|00:41:ff",
                "$'\\e\\cA\\c?'|1b:01:7f",
                "a$'\\x20'b'c'|61:20:62:63",
            })
    void readsEscapesOfAnyByteInDollarQuotes(String typed, String bytes) {
        assertThat(HexFormat.ofDelimiter(":")
                        .formatHex(Bytes.of(words("put " + typed).get(1)).toArray()))
                .isEqualTo(bytes);
    }

    @Test
    void doubleQuotesAndABackslashKeepTheDollarOfDollarQuotes() {
        assertThat(words("put \"$'a\\n'\" \\$'b\\n'")).containsExactly("put", "$'a\\n'", "$b\\n");
    }

    @Test
    void faultsEscapesNobodyKnowsWhereTheyStand() {
        Lexed lexed = Lexer.lex("get a\nput $'a\nb\\q' $'\\xg' $'\\ud800' $'\\U00110000'");

        assertThat(lexed.faults())
                .extracting(fault -> fault.position() + " " + fault.message())
                .containsExactly(
                        "3:2 unknown escape sequence \\q",
                        "3:8 no digits after \\x",
                        "3:15 \\ud800 is half of a surrogate pair, not a character",
                        "3:25 \\U00110000 is not a valid Unicode code point");
    }

    @Test
    void keepsTheCharacterAfterABackslash() {
        assertThat(words("put a\\ b \\'c\\\\")).containsExactly("put", "a b", "'c\\");
    }

    @Test
    void joinsQuotedAndPlainPartsToOneWord() {
        assertThat(words("put k a'b c'\"d e\"f")).containsExactly("put", "k", "ab cd ef");
    }

    @Test
    void makesAnEmptyWordOfEmptyQuotes() {
        assertThat(words("get '' \"\" --prefix")).containsExactly("get", "", "", "--prefix");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hello!!", "!x", "*", "~", "$HOME", "${x}", "a#b", "ünïcödé", "a=b", "{a,b}", "[a]", "a?"})
    void takesOtherCharactersAsTyped(String value) {
        assertThat(words("put k " + value)).containsExactly("put", "k", value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            quoteCharacter = '~',
            value = {
                "~del k 2>&1~ 7 2>&1",
                "~del k 2>/dev/null~ 7 2>",
                "~del k &>log~ 7 &>",
                "~del k &>>log~ 7 &>>",
                "~del k >&2~ 7 >&2",
                "~del k <&-~ 7 <&-",
                "~del k 12>&3~ 7 12>&3",
                "~del k <file~ 7 <",
                "~del k <<<text~ 7 <<<",
                "~del k <>f~ 7 <>",
                "~del k >|f~ 7 >|",
                "~del k |& head~ 7 |&",
                "~del k & get k~ 7 &",
                "~del k&~ 6 &",
                "~del k && get k~ 7 &&",
                "~del k || get k~ 7 ||",
                "~del `date`~ 5 `",
                "~del $(date)~ 5 $(",
                "~del a$(date)~ 6 $(",
                "~del <(x)~ 5 <(",
                "~del >(x)~ 5 >(",
                "~(del k)~ 1 (",
                "~del k)~ 6 )",
                "~> f del k~ 1 >",
            })
    void faultsTheShellsOperatorsOutsideQuotes(String line, int column, String operator) {
        List<Finding> faults = Lexer.lex("get a\n" + line).faults();

        assertThat(faults).hasSize(1);
        assertThat(faults.getFirst().position().line()).isEqualTo(2);
        assertThat(faults.getFirst().position().column()).isEqualTo(column);
        assertThat(faults.getFirst().message())
                .startsWith("an unquoted \"" + operator + "\" is a shell operator, and ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            quoteCharacter = '~',
            value = {
                "get k >f@[get, k]@WRITE > [f]",
                "get k>>'a b'@[get, k]@APPEND >> [a b]",
                "get 'a'2>b@[get, a2]@WRITE > [b]",
                "get k|head@[get, k]@SHELL | [head]",
                "get k --limit 5|head@[get, k, --limit, 5]@SHELL | [head]",
                "get k | head -2 | tr a 'b;c' > x @[get, k]@SHELL | [head -2 | tr a 'b;c' > x]",
                "get k | sort@[get, k]@SHELL | [sort]",
                "get k | sort -n@[get, k]@SHELL | [sort -n]",
                "get k | sort key | count@[get, k]@FILTER | [sort, key], FILTER | [count]",
                "get k | where a>=1 > f@[get, k]@FILTER | [where, a, >=, 1], WRITE > [f]",
                "get k | where 'a b' = 'c=d' | cat@[get, k]@FILTER | [where, a b, =, c=d], SHELL | [cat]",
                "get k | where a!~b@[get, k]@FILTER | [where, a, !~, b]",
                "get k | whereis a@[get, k]@SHELL | [whereis a]",
                "!ls *.db | wc -l@[!, ls *.db | wc -l]@",
            })
    void splitsPipesAndRedirectionsFromTheCommand(String line, String command, String parts) {
        Lexed lexed = Lexer.lex(line);

        SourceText read = lexed.lines().getFirst();
        assertThat(lexed.faults()).isEmpty();
        assertThat(read.texts()).hasToString(command);
        assertThat(read.parts())
                .extracting(part -> part.kind() + " " + part.operator().text() + " "
                        + part.words().stream().map(Word::text).toList())
                .hasToString("[" + (parts == null ? "" : parts) + "]");
    }

    @Test
    void takesOperatorsInQuotesForData() {
        assertThat(words("put '>' \"2>&1\" \\| \"`date`$(date)\" $'<&>' --x='a|b' a\\&b"))
                .containsExactly("put", ">", "2>&1", "|", "`date`$(date)", "<&>", "--x=a|b", "a&b");
    }

    @Test
    void givesALineTheTextBelowIt() {
        Lexed lexed = Lexer.lex("txn -i <<END # compare\n a \n\n$x \\$y\nEND\nget b; put c << 'E F'\n$(x)\\\nE F\n");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines())
                .extracting(SourceText::texts)
                .containsExactly(List.of("txn", "-i"), List.of("get", "b"), List.of("put", "c"));
        assertThat(lexed.lines())
                .extracting(SourceText::input)
                .containsExactly(Optional.of(" a \n\n$x $y\n"), Optional.empty(), Optional.of("$(x)\\\n"));
        assertThat(lexed.lines().getLast().number()).isEqualTo(6);
    }

    @Test
    void readsSeveralTextsInTheOrderTheyAreAnnounced() {
        Lexed lexed = Lexer.lex("put a <<A; put b <<-\\B\n1\nA\n\t\t2\n\tB\nget c");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines())
                .extracting(line -> line.input().orElse("none"))
                .containsExactly("1\n", "2\n", "none");
    }

    @Test
    void fillsInVariablesInATextWhoseEndIsNotQuoted() {
        ScriptVariables variables = new ScriptVariables(Map.of("v", "a b"), Map.of());

        assertThat(Lexer.lex("put k <<E\n${v} \\${v}\\\nx\nE", variables)
                        .lines()
                        .getFirst()
                        .input())
                .contains("a b ${v}x\n");
        assertThat(Lexer.lex("put k <<\"E\"\n${v}\nE", variables)
                        .lines()
                        .getFirst()
                        .input())
                .contains("${v}\n");
        assertThat(Lexer.lex("put k <<E\n${w} $(date) `date`\nE", variables).faults())
                .extracting(fault -> fault.position().toString())
                .containsExactly("2:6", "2:14", "2:19");
    }

    @Test
    void faultsATextThatIsNotClosed() {
        Lexed lexed = Lexer.lex("get a\ntxn <<END\n\n END\nEND x\n");

        assertThat(lexed.unfinished()).contains(Unfinished.HERE_DOCUMENT);
        assertThat(lexed.faults())
                .containsExactly(Cursor.fault(new Position(2, 5), "the text after << has no closing line END", null));
        assertThat(Lexer.lex("txn <<\nget b").faults()).hasSize(1);
        assertThat(Lexer.lex("<<END\ndel k\nEND").faults()).hasSize(1);
        assertThat(Lexer.lex("<<END\ndel k\nEND").lines()).isEmpty();
        assertThat(Lexer.lex("put k <<A <<B\n1\nA\n2\nB\n").faults()).hasSize(1);
    }

    @Test
    void faultsANulOnceAndWhatTheTerminalReplaced() {
        assertThat(Lexer.lex("run \0\0 '\0'").faults())
                .containsExactly(Cursor.fault(
                        new Position(1, 5), "a NUL byte is not allowed here", "write a NUL byte as $'\\x00'"));
        assertThat(Lexer.lexTyped("get a\ufffd").faults())
                .extracting(Finding::position)
                .containsExactly(new Position(1, 6));
        assertThat(Lexer.lex("get a\ufffd").faults()).isEmpty();
    }

    @Test
    void endsALineAtSemicolonsAndLineEnds() {
        Lexed lexed = Lexer.lex("put a 1; put b ';'\n\n;put c 3\r\n");

        assertThat(lexed.lines())
                .extracting(SourceText::texts)
                .containsExactly(List.of("put", "a", "1"), List.of("put", "b", ";"), List.of("put", "c", "3"));
    }

    @Test
    void ignoresComments() {
        Lexed lexed = Lexer.lex("# all of it\nput a 1 # the rest\nput b '#'");

        assertThat(lexed.lines())
                .extracting(SourceText::texts)
                .containsExactly(List.of("put", "a", "1"), List.of("put", "b", "#"));
    }

    @Test
    void goesOnAfterABackslashAtTheEndOfALine() {
        assertThat(words("member add x \\\n  --peer-urls \\\r\n  http://a"))
                .containsExactly("member", "add", "x", "--peer-urls", "http://a");
    }

    @Test
    void keepsLineEndsWithinQuotes() {
        assertThat(words("put k 'a\nb'")).containsExactly("put", "k", "a\nb");
    }

    @Test
    void tellsWhereWordsStand() {
        List<SourceText> lines = Lexer.lex("get a\n  put 'b c' d").lines();

        Word quoted = lines.get(1).words().get(1);
        assertThat(lines.get(1).number()).isEqualTo(2);
        assertThat(quoted.line()).isEqualTo(2);
        assertThat(quoted.column()).isEqualTo(7);
        assertThat(quoted.start()).isEqualTo(12);
        assertThat(quoted.end()).isEqualTo(17);
        assertThat(quoted.quoted()).isTrue();
    }

    @Test
    void saysWhatIsStillOpen() {
        assertThat(Lexer.lex("put k 'a").unfinished()).contains(Unfinished.SINGLE_QUOTE);
        assertThat(Lexer.lex("put k \"a").unfinished()).contains(Unfinished.DOUBLE_QUOTE);
        assertThat(Lexer.lex("put k $'a\\'").unfinished()).contains(Unfinished.ANSI_QUOTE);
        assertThat(Lexer.lex("put k \\").unfinished()).contains(Unfinished.ESCAPE);
        assertThat(Lexer.lex("put k a").unfinished()).isEmpty();
    }

    @Test
    void pointsAtTheQuoteThatIsNotClosed() {
        Lexed lexed = Lexer.lex("get a\nput k \"b\nc");

        assertThat(lexed.faults())
                .containsExactly(Cursor.fault(new Position(2, 7), "missing closing double quote", null));
    }

    @Test
    void fillsInVariablesWithoutSplittingThem() {
        ScriptVariables variables = new ScriptVariables(Map.of("v", "a b; c 'd"), Map.of("HOME", "/srv/ann"));

        Lexed lexed = Lexer.lex("put ${env:HOME}/x pre${v}post \"${v}\" '${v}' \\${v} \"\\${v}\" $v", variables);

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines().getFirst().texts())
                .containsExactly(
                        "put", "/srv/ann/x", "prea b; c 'dpost", "a b; c 'd", "${v}", "${v}", "${v}", "a b; c 'd");
    }

    @Test
    void faultsEachUnknownVariableWhereItStands() {
        Lexed lexed = Lexer.lex("put ${a-b} 1\nput b \"x ${env:NO_SUCH}\"", new ScriptVariables(Map.of(), Map.of()));

        assertThat(lexed.faults())
                .extracting(fault -> fault.position() + " " + fault.message())
                .containsExactly("1:5 unknown variable ${a-b}", "2:10 unknown variable ${env:NO_SUCH}");
    }

    @Test
    void comparesInConditionsAndNowhereElse() {
        assertThat(words("assert revision >= 5 and 3<members")).contains(">=", "<", "members");
        assertThat(words("if $x!=\"y\" and leader == a")).containsExactly("if", "$x!=y", "and", "leader", "==", "a");
        assertThat(Lexer.lex("get a >= b").lines().getFirst().parts()).hasSize(1);
    }

    @Test
    void takesTheArgumentsOfTheProcessAsTheyAre() {
        SourceText line = SourceText.ofArguments(List.of("put", "k", "a b;'c", ""));

        assertThat(line.texts()).containsExactly("put", "k", "a b;'c", "");
    }

    @Test
    void namesASpaceThatOnlyLooksLikeOneOncePerLine() {
        assertThat(Lexer.lex("put\u00a0/a\u00a0b\ndel /a \u202f--prefix").faults())
                .extracting(fault -> fault.position() + ": " + fault.message())
                .containsExactly(
                        "1:4: no-break space (U+00A0) outside quotes",
                        "2:8: narrow no-break space (U+202F) outside quotes");
    }

    @Test
    void keepsANoBreakSpaceInQuotesCommentsAndInput() {
        Lexed lexed = Lexer.lex("put 'a\u00a0b' <<END # c\u00a0d\ne\u00a0f\nEND\n");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines().getFirst().texts()).containsExactly("put", "a\u00a0b");
    }
}
