package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusableSettingsTest {
    @Test
    void aStrayWordDoesNotMakeTheDataSeemLost() {
        assertThatThrownBy(() -> member("--name=a --client-cert-auth true --data-dir=/d", "")
                        .requireIdentity("h"))
                .hasMessageContaining("data-dir is written")
                .hasMessageContaining("\"true\" is not a flag");
    }

    @Test
    void anOpenQuoteIsNamedWithoutTheRestOfItsFile() {
        assertThatThrownBy(() -> member("", "ETCD_NAME=\"a\nPASSWORD=secret\n").requireIdentity("h"))
                .hasMessageContaining("continues on the next line")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aDefaultDirectoryIsNoFault() {
        assertThatCode(() -> member("--name=a", "#ETCD_DATA_DIR=/d\n").requireIdentity("h"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"DEAD, INVALID_INPUT, true", "RUNNING, INVALID_INPUT, false", "DEAD, BAD_CONNECTION, false"})
    void aFailedAdoptionQuotesAFailedStart(ServiceStatus.State state, ExitCode code, boolean quoted) throws Exception {
        FakeHost host = new FakeHost("h")
                .withService("etcd", state)
                .withLog("etcd.service: Service has no ExecStart=. Refusing.");

        Failure failure = new FailedStarts(List.of(host), Optional.empty())
                .explain(OperatorException.of(code, "unusable"))
                .failure();

        assertThat(failure.what().contains("no ExecStart")).isEqualTo(quoted);
        assertThat(failure.exitCode()).isEqualTo(code);
    }

    private static FoundMember member(String flags, String variables) {
        FoundUnit unit = FoundUnit.of("etcd", "[Service]\nEnvironmentFile=/e\nExecStart=/bin/etcd " + flags + "\n", "")
                .withFiles(Map.of(Path.of("/e"), variables));
        return new FoundMember(
                NodeSpec.of("a", "h"),
                unit,
                new MemberInspector(new FakeHost("h"), TestNode.VERSION).settings(unit),
                Map.of(),
                FoundHost.with(Optional.empty()));
    }

    @Test
    void quotesThatReachEtcdAreNamedTogether() {
        assertThatThrownBy(
                        () -> member("'--name=\"a\"' '--data-dir=\"/d\"'", "").requireIdentity("h"))
                .hasMessageContaining("receives quotes as part of name, data-dir");
    }
}
