package dev.quorate.console.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What shells ask the program when Tab is pressed. */
class CompletionTest {

    @TempDir
    private Path home;

    @Test
    void proposesWordsWithWhatTheyAreAbout() {
        Result result = completion().run("mem");

        assertThat(result.output()).isEqualTo("member\tlist, add, remove, update, promote, replace\n");
    }

    @Test
    void asksTheContextsThereAre() {
        new Program(home).run("context", "save", "prod", "--endpoints", "127.0.0.1:1");

        assertThat(completion().run("use", "").output()).isEqualTo("prod\n");
        assertThat(completion().run("--context=p").output()).isEqualTo("--context=prod\n");
    }

    @Test
    void knowsClustersAndTheirHostsByTheirFiles() throws IOException {
        Path directory = Files.createDirectories(home.resolve("clusters/prod"));
        Files.writeString(directory.resolve("cluster.yaml"), """
                name: prod
                members:
                  - { name: etcd1, address: 10.0.0.1 }
                  - { name: etcd2, address: 10.0.0.2 }
                """);

        assertThat(completion().run("cluster", "up", "").output()).isEqualTo("prod\n");
        assertThat(completion().run("cluster", "down", "--member", "").output()).isEqualTo("etcd1\netcd2\n");
        assertThat(completion().run("host", "exec", "--hosts=etcd1,").output()).isEqualTo("--hosts=etcd1,etcd2\n");
    }

    @Test
    void isSilentAndSoonDoneWhereTheClusterDoesNotAnswer() {
        long begin = System.nanoTime();

        Result result = completion().run("--endpoints", "127.0.0.1:1", "get", "/");

        assertThat(result).isEqualTo(new Result(0, "", List.of()));
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(15));
    }

    @Test
    void hasNothingToSayToWhatIsNoLine() {
        assertThat(completion().run("get", "--nonsense", "").output()).isEmpty();
        assertThat(completion()
                        .run("--endpoints", "", "--hex=maybe", "get", "x")
                        .output())
                .isEmpty();
        assertThat(completion().run().output()).isEmpty();
    }

    @Test
    void refusesAShellItDoesNotKnow() {
        Result result = new Program(home).run("completion", "powershell");

        assertThat(result.status()).isEqualTo(128);
        assertThat(result.error())
                .contains("Error: invalid value \"powershell\" for <shell>: must be one of bash, zsh, fish");
    }

    private Program completion() {
        return new Program(home).withLeadingOptions(List.of("__complete", "--"));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster up --option quota, quota-backend-bytes=",
        "wait hea, healthy",
        "assert healthy and q, quorum",
        "on a, all",
        "help resta, restart",
        "help add a u, user"
    })
    void completesOptionsConditionsHostsAndTasks(String line, String word) {
        assertThat(completion().run(line.split(" ")).output().lines().map(row -> row.split("\t")[0]))
                .containsExactly(word);
    }
}
