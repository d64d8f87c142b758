package dev.quorate.change.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartScriptTest {

    private final Host here = new LocalHost("here", new Supervisor(Map.of(), Sleeper.real()));

    @Test
    void aShellReadsEveryWordAsItIsAndFillsInNothingButVariablesOfTheFile(@TempDir Path directory) throws Exception {
        Path environment = Files.writeString(directory.resolve("a file"), "NODE_NAME='etcd 1'\n");
        List<String> words = List.of("--name=${NODE_NAME}", "$HOME", "a \"b\" \\ `id` $(id)", "it's", "%s", "*", "");
        List<String> command = new ArrayList<>(List.of("printf", "[%s]\\n"));
        command.addAll(words);
        StartScript script = new StartScript(ServiceSpec.PROCESSES, Optional.of(environment), command);

        String said = here.run(ShellCommand.reads("sh", "-c", script.rendered().content()))
                .orThrow()
                .text();

        assertThat(said.lines())
                .containsExactly(
                        "[--name=etcd 1]", "[$HOME]", "[a \"b\" \\ `id` $(id)]", "[it's]", "[%s]", "[*]", "[]");
    }
}
