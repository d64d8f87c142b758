package dev.quorate.session.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditorTest {

    @TempDir
    private Path home;

    @Test
    void keepsHostClusterHarmlessWordsOfTheCommandAndHowItEnded() throws Exception {
        ShellCommand command = ShellCommand.changes("sh", "-c", "first\nsecond", "sh", "--password", "hidden");
        Host audited =
                Auditors.in(home).plan("prod").audited(new FakeHost("etcd1").answering(command.line(), 7, "", "no"));

        audited.run(command);
        audited.files().write(Path.of("/etc/a"), new byte[0], FileAccess.PUBLIC);

        List<String> lines = Files.readAllLines(home.resolve("audit.jsonl"));
        assertThat(lines.get(0))
                .contains("\"cluster\":\"prod\"", "\"host\":\"etcd1\"", "\"status\":7", "\"milliseconds\":")
                .contains("run sh -c '***' sh --password '***'")
                .doesNotContain("hidden");
        assertThat(lines.get(1)).contains("write /etc/a (0644)", "\"status\":0");
    }

    @Test
    void keepsOnlyTheResultOfATypedCommandForEachHost() throws Exception {
        ShellCommand command = ShellCommand.changes("etcdctl", "user", "add", "bob:hidden");
        FakeHost host = new FakeHost("etcd1").answering(command.line(), 3, "", "");

        Auditors.in(home).audited(host, "prod", "host exec").run(command);

        assertThat(Files.readString(home.resolve("audit.jsonl")))
                .contains("\"host\":\"etcd1\",\"line\":\"host exec\",\"status\":3")
                .doesNotContain("hidden");
    }

    @Test
    void nothingIsChangedThatCannotBeRecorded() throws IOException {
        FakeHost host = new FakeHost("etcd1");
        Files.createDirectory(home.resolve("audit.jsonl"));
        Host audited = Auditors.in(home).plan("prod").audited(host);

        assertThatThrownBy(() -> audited.files().write(Path.of("/etc/a"), new byte[0], FileAccess.PUBLIC))
                .isInstanceOf(OperatorException.class)
                .hasMessageStartingWith("cannot write the audit log, so nothing was changed on etcd1");

        assertThat(host.changes()).isEmpty();
    }
}
