package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.session.SettingName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The name of a cluster or a member works where an operator puts it, or the error shows where it belongs. */
class NamingTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "cluster restart etcd2, cluster restart prod --member etcd2",
        "cluster plan etcd2, write prod in place of etcd2",
        "member restart etcd2, cluster restart --member NAME",
        "defrag etcd2, @etcd2 defrag",
        "status prod --context test, two clusters are specified"
    })
    void showsTheRightForm(String command, String form) {
        Program program = new Program(home).withEndpoints("127.0.0.1:1");
        program.commandSucceeds("cluster init prod --member etcd2=127.0.0.2");

        assertThat(program.commandFails(command).errorText()).contains(form);
    }

    @ParameterizedTest
    @CsvSource({"status", "doctor", "top", "clients", "space"})
    void aReportTakesTheNameOfItsCluster(String command) throws BindException {
        ParsedCommand parsed = new Binder(Catalogs.real(home)).bind(SourceText.ofArguments(List.of(command, "prod")));

        assertThat(parsed.settings().find(SettingName.CONTEXT)).contains("prod");
    }
}
