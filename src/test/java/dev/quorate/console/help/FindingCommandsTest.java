package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.EverydayCommand;
import dev.quorate.console.line.OtherWords;
import dev.quorate.feature.rescue.recover.RecoverFeature;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever word an operator tries, help, Tab or the error leads to a command. */
class FindingCommandsTest {

    @TempDir
    private Path home;

    @Test
    void helpFitsOneScreenWithItsPrompts() {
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
    void everydayCommandsExist() {
        CommandCatalog catalog = Catalogs.real(home);

        assertThat(EverydayCommand.ALL)
                .allMatch(command -> catalog.find(command.words()).isPresent());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add a user | user grant-role ann app",
                "users | user add",
                "restore | --at 10:42",
                "restore to a time | recover restore backups/prod --at 10:42",
                "continuous backup | snapshot follow backups/prod",
                "NOSPACE | Database full:",
                "replay | record start",
                "How do I generate certs? | pki init",
                "I forgot the wretched root password | recover auth",
                "uninstall | sudo apt remove quorate",
                "how do I remove quorate | sudo apt remove quorate",
                "upgrade quorate | quorate --version",
                "upgrade | cluster upgrade",
                "report a bug | Open an issue",
                "security issue | private reports",
                "environment variables | QUORATE_CACHE",
                "QUORATE_ASCII | restricted to ASCII",
                "where are my files stored | ~/.cache/quorate",
                "remove a member with quorate | cluster shrink",
                "memb li | Usage: member list",
                "set | history-values"
            })
    void helpTakesOrdinaryWords(String question, String answer) {
        assertThat(new Program(home).run(("help " + question).split(" ")).output())
                .contains(answer);
    }

    @Test
    void everyTaskIsFoundByItsName() {
        HelpSearch search = new HelpSearch(Catalogs.real(home));

        assertThat(Task.all())
                .allSatisfy(task ->
                        assertThat(search.find(task.name()).getFirst().task()).contains(task));
    }

    @Test
    void helpCorrectsATypoAndAdmitsThatItFoundNothing() {
        assertThat(new Program(home).run("help", "member", "lsit").error().getLast())
                .contains("member list");
        assertThat(new Program(home).run("help", "bake", "a", "cake").error())
                .startsWith("Error: no help was found for \"bake a cake\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"make coffee", "weather", "remove a stain", "show me a picture of a horse"})
    void aStrayWordIsNoAnswer(String question) {
        assertThat(new Program(home).runCommand("help " + question).errorText()).startsWith("Error: no help was found");
    }

    @Test
    void theHelpAndTheManualPageListEveryVariableOfQuorate() throws IOException {
        Set<String> internal = Set.of(
                "QUORATE_CLASSES", "QUORATE_MAIN", "QUORATE_MARK", "QUORATE_ETCD_ARCHITECTURE", "QUORATE_ETCD_FROM");
        Set<String> variables = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : Stream.concat(files.filter(Files::isRegularFile), Stream.of(Path.of("scripts/quorate")))
                    .toList()) {
                Pattern.compile("QUORATE_[A-Z_]+")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> variables.add(found.group()));
            }
        }
        variables.removeAll(internal);
        Stream.of(SettingName.values()).forEach(name -> name.variable().ifPresent(variables::add));

        assertThat(new Program(home).run("help", "variables").output()).contains(variables);
        assertThat(new Program(home).run("help", "--man").output()).contains(variables);
    }

    @Test
    void tabCompletesTopicsAndSubcommandsAfterHelp() {
        assertThat(tab("help cert")).containsExactly("certificates");
        assertThat(tab("help member rep")).containsExactly("replace");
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
                    .contains(word.equals("backup") ? "snapshot follow" : "Usage: ");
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
                                        catalog,
                                        catalog.root().descendant(use.words()).orElseThrow(),
                                        200)))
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
                        _ -> {
                            throw new AssertionError("completion runs no command");
                        },
                        (_, _) -> Optional.empty()),
                line);
    }
}
