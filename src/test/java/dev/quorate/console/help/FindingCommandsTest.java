package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.OtherWords;
import dev.quorate.feature.rescue.recover.RecoverFeature;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever word an operator tries, help, Tab or the error leads to a command. */
class FindingCommandsTest {

    @TempDir
    private Path home;

    @Test
    void helpFitsOneScreenWithItsPromptsAndBeginsWithTheSession() {
        List<String> help =
                new Program(home).atTerminal().run("help").output().lines().toList();

        assertThat(help).hasSizeLessThanOrEqualTo(22).allMatch(line -> line.length() <= 80);
        assertThat(Catalogs.real(home).listedByGroup().keySet())
                .containsExactly(
                        "Session",
                        "Keys",
                        "Kubernetes",
                        "Membership",
                        "Access",
                        "Cluster",
                        "Health",
                        "Recovery",
                        "Snapshots",
                        "Space",
                        "Certificates",
                        "Hosts",
                        "Console",
                        "Practice");
    }

    @Test
    void everyWordThatRunsHasHelpAndTab() {
        CommandCatalog catalog = Catalogs.real(home);
        List<String> words =
                OtherWords.all(catalog).stream().map(OtherWords.Other::word).toList();
        LineHints hints = new LineHints(new Binder(catalog));

        assertThat(words).contains("ls", "backup", "transcript", "let").allSatisfy(word -> {
            assertThat(new Program(home).run("help", word).output())
                    .startsWith(word + ": ")
                    .contains("Usage: ");
            assertThat(hints.unknown(word + " ")).isEmpty();
        });
        assertThat(tab("bac")).containsExactly("backup");
        assertThat(tab("trans")).containsExactly("transcript");
        assertThat(tab("ls --keys-o")).containsExactly("--keys-only");
        assertThat(tab("let a = member li")).containsExactly("list");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restore | snapshot restore",
                "restore | recover restore",
                "logs | host logs",
                "keys | to list one level of keys"
            })
    void aWordOfALongerCommandGetsASuggestion(String word, String suggested) {
        assertThat(new Program(home).run(word).error())
                .last()
                .asString()
                .startsWith("Hint: ")
                .contains(suggested);
    }

    @Test
    void tabKnowsRunbooksAndColumnsBeforeAnythingHasRun() {
        assertThat(tab("runbook quorum")).contains("quorum-lost");
        assertThat(tab("member list | where ")).contains("name", "status", "is-learner");
    }

    @Test
    void theHelpOfLookAlikeCommandsSaysWhichToUseWhen() {
        CommandCatalog catalog = Catalogs.real(home);

        for (List<SimilarCommands.Use> alike : SimilarCommands.ALL) {
            for (SimilarCommands.Use use : alike) {
                assertThat(String.join(
                                "\n",
                                HelpText.of(
                                        catalog.root().descendant(use.words()).orElseThrow(), 200)))
                        .contains("Which command to use:")
                        .contains(alike.stream().map(SimilarCommands.Use::when).toList());
            }
        }
    }

    private List<String> tab(String line) {
        EtcdSettings etcd = new SessionResolver(Map.of(), new ContextStore(new StateDirectory(home)))
                .forOneLine()
                .etcd();
        return Catalogs.proposals(
                home,
                etcd,
                shared -> new RecoverFeature(
                        shared,
                        _ -> Optional.empty(),
                        _ -> Optional.empty(),
                        _ -> Optional.empty(),
                        (_, _) -> Map.of(),
                        _ -> List::of),
                line);
    }
}
