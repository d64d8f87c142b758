package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.environment.UserHome;
import dev.quorate.console.line.Pipeline.Target;
import dev.quorate.console.run.Commands;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.finding.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineTest {

    private final Binder binder = new Commands().binder();

    private ParsedCommand bind(String line) throws BindException {
        return binder.bind(Lexer.lex(line).lines().getFirst());
    }

    @Test
    void readsWhereTheOutputGoes() throws BindException {
        assertThat(bind("get a").pipeline()).isEqualTo(Pipeline.NONE);
        assertThat(bind("get a | grep b > c").pipeline().target()).contains(new Target.Shell("grep b > c"));
        assertThat(bind("get --help | less").pipeline().target()).contains(new Target.Shell("less"));
        assertThat(bind("put a b >> c").pipeline().target()).contains(new Target.ToFile(Path.of("c"), true));
        assertThat(bind("get a > ~/c").pipeline().target())
                .contains(new Target.ToFile(UserHome.ofThisProcess().resolve("c"), false));
        assertThat(bind("get a > '~/c'").pipeline().target()).contains(new Target.ToFile(Path.of("~/c"), false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                "get a >;1:7;missing file after >",
                "get a |;1:7;missing command after |",
                "get a > b c;1:11;unexpected \"c\" after > b",
                "get a > b | cat;1:11;nothing may follow a redirection to a file",
                "get a > '';1:9;the file name is empty",
                "get a | where;1:9;| where is incomplete",
                "get a | where k =;1:17;| where is incomplete",
                "get a | where k is b;1:17;unknown comparison operator is",
                "get a | where k = b c;1:21;unexpected \"c\" after | where",
                "get a | where k ~ (;1:19;an unquoted \"(\" is a shell operator, and a subshell is not"
                        + " supported here",
                "get a | where k ~ '(';1:19;invalid regular expression: Unclosed group",
                "get a | sort k up;1:16;the sort order must be asc or desc",
                "get a | select ,;1:16;| select requires at least one column",
                "get a | head x;1:14;invalid number of rows: x",
                "get a | count k;1:15;unexpected \"k\" after | count",
                "put a b | where k = b;1:9;| where works only with read-only commands, and put makes changes",
            })
    void refusesWhatIsWrongBeforeAnythingRuns(String line, String place, String message) {
        Lexed lexed = Lexer.lex(line);
        if (!lexed.faults().isEmpty()) {
            assertThat(described(lexed.faults().getFirst())).isEqualTo(place + " " + message);
            return;
        }

        assertThatThrownBy(() -> bind(line))
                .isInstanceOfSatisfying(
                        BindException.class,
                        refusal -> assertThat(described(refusal.fault())).isEqualTo(place + " " + message));
    }

    @Test
    void refusesToFilterAChangeWhoseVariablesAreNotKnown() throws BindException {
        ScriptVariables none = new ScriptVariables(Map.of(), Map.of());
        SourceText change = Lexer.lex("put a b | where k = $x", none).lines().getFirst();
        SourceText unsure = Lexer.lex("empty $x | count", none).lines().getFirst();
        CommandSpec empty = CommandSpec.named("empty", "Changes only what has a name")
                .effect(Effect.WRITES, values -> values.get(Commands.NAME).isEmpty() ? Effect.READS : Effect.WRITES)
                .arguments(Commands.NAME)
                .runs(invocation -> {});

        assertThatThrownBy(() -> binder.bind(change)).hasMessageContaining("put makes changes");
        assertThat(new Binder(new CommandCatalog(List.of(empty))).bind(unsure).command())
                .isEqualTo(empty);
    }

    private static String described(Finding fault) {
        return fault.position() + " " + fault.message();
    }
}
