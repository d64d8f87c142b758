package dev.quorate.kernel.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmationTest {

    private static final Risk LOSS = new Risk.Loss("all data of etcd1 will be deleted", "etcd1");
    private static final Risk DISRUPTION = new Risk.Disruption("etcd1 will restart");

    @Test
    void refusesWhereNobodyCanBeAsked() {
        FakeInvocation invocation = line().typing("etcd1");

        assertThatThrownBy(() -> new Confirmation(invocation).of(LOSS))
                .hasMessage("confirmation is required, but there is no terminal (add --yes to confirm): all data of"
                        + " etcd1 will be deleted")
                .extracting("failure.hint")
                .isEqualTo("add --yes to confirm");
    }

    @Test
    void yesAnswersEverything() {
        FakeInvocation invocation = line().assumingYes();

        assertThatCode(() -> new Confirmation(invocation).of(LOSS)).doesNotThrowAnyException();
        assertThatCode(() -> new Confirmation(invocation).of(DISRUPTION)).doesNotThrowAnyException();
    }

    @Test
    void theNameOfWhatMayBeLostIsTyped() {
        FakeInvocation invocation = line().atTerminal().typing(" etcd1 ");

        new Confirmation(invocation).of(LOSS);

        assertThat(invocation.notes()).containsExactly("all data of etcd1 will be deleted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "etcd2", "ETCD1", ""})
    void anythingButTheNameIsANo(String answer) {
        FakeInvocation invocation = line().atTerminal().typing(answer);

        assertThatThrownBy(() -> new Confirmation(invocation).of(LOSS))
                .isInstanceOfSatisfying(OperatorException.class, thrown -> {
                    assertThat(thrown).hasMessage("nothing was changed");
                    assertThat(thrown.failure().exitCode()).isEqualTo(ExitCode.INTERRUPTED);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"y", "yes", " YES"})
    void aDisruptionNeedsAYes(String answer) {
        FakeInvocation invocation = line().atTerminal().typing(answer);

        assertThatCode(() -> new Confirmation(invocation).of(DISRUPTION)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n", "", "yesterday"})
    void anythingElseIsANo(String answer) {
        FakeInvocation invocation = line().atTerminal().typing(answer);

        assertThatThrownBy(() -> new Confirmation(invocation).of(DISRUPTION)).hasMessage("nothing was changed");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "yes    | the answer must be the name 'etcd1', not yes; to continue, run the command again"
                        + " and type that name",
                "s3cret | the answer must be the name 'etcd1'; to continue, run the command again and type"
                        + " that name",
                "no     |"
            })
    void saysWhatWasExpectedUnlessTheAnswerIsNo(String answer, String hint) {
        FakeInvocation invocation = line().atTerminal().typing(answer);

        assertThatThrownBy(() -> new Confirmation(invocation).of(LOSS))
                .extracting("failure.hint")
                .isEqualTo(hint);
    }

    @Test
    void aQuestionMarkShowsTheDetailsAndAsksAgain() {
        FakeInvocation invocation = line().atTerminal().typing("?", "etcd1");

        new Confirmation(invocation).offering(() -> invocation.note("details"), LOSS);

        assertThat(invocation.notes()).containsExactly(LOSS.consequence(), "details", LOSS.consequence());
    }

    private static FakeInvocation line() {
        CommandSpec command = CommandSpec.named("break", "Breaks").runs(invocation -> {});
        return new FakeInvocation(Lines.bind(List.of(command), List.of("break")), OutputFormat.SIMPLE);
    }
}
