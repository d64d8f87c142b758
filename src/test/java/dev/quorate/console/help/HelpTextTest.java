package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.line.CommandCatalog;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import java.util.List;
import org.junit.jupiter.api.Test;

class HelpTextTest {

    private final CommandCatalog catalog = new CommandCatalog(List.of(
            command("Keys", "get", "Gets a key or a range of keys, at a revision or as they are now"),
            command("Keys", "lease grant", "Creates a lease"),
            command("Keys", "lease list", "Lists the leases"),
            command("Health", "status", "Shows every member")));

    @Test
    void listsTheTopicsAfterTheEverydayCommands() {
        assertThat(HelpText.brief(catalog, 80))
                .containsSubsequence(
                        "Everyday commands:", "  get             Reads keys", "  help TOPIC      keys, health");
    }

    @Test
    void showsOneGroupInAnyCase() {
        assertThat(HelpText.group(catalog, "keys", 60).orElseThrow())
                .startsWith(
                        "Keys:",
                        "  get                            Gets a key or a range of",
                        "                                 keys, at a revision or as",
                        "                                 they are now",
                        "  lease grant                    Creates a lease");
        assertThat(HelpText.group(catalog, "nothing", 60)).isEmpty();
    }

    @Test
    void writesAManualPageInItsLanguage() {
        CommandCatalog dotted = new CommandCatalog(List.of(CommandSpec.named("get", "Gets")
                .details(".hidden files and \\n\n\n  get 'a' --prefix")
                .flags(Flag.bool("all-keys", "every key"))
                .runs(invocation -> {})));

        assertThat(ManPage.of(dotted))
                .containsSequence(
                        ".TP",
                        "\\fBget [flags]\\fR",
                        "Gets.",
                        ".RS",
                        "\\&.hidden files and \\en",
                        ".PP",
                        ".nf",
                        "  get \\(aqa\\(aq \\-\\-prefix",
                        ".fi",
                        ".TP",
                        "\\fB\\-\\-all\\-keys\\fR",
                        "every key",
                        ".RE");
    }

    @Test
    void writesAMarkdownReferenceWithExamplesAsCode() {
        CommandCatalog one = new CommandCatalog(List.of(CommandSpec.named("get", "Gets <key>")
                .example("get 'a*' | count")
                .flags(Flag.bool("all", "every *key*"))
                .runs(invocation -> {})));

        assertThat(MarkdownReference.of(one))
                .containsSequence(
                        "### get",
                        "",
                        "`get [flags]`",
                        "",
                        "Gets \\<key\\>.",
                        "",
                        "    get 'a*' | count",
                        "",
                        "- `--all`: every \\*key\\*");
    }

    private static CommandSpec command(String group, String words, String summary) {
        return CommandSpec.named(words, summary).group(group).runs(invocation -> {});
    }

    @Test
    void wrapsAParagraphAsAWholeAndKeepsTheIndentOfExamples() {
        var deep = new CommandCatalog(List.of(CommandSpec.named("a b c", "Does")
                .details("one two three four five\nsix seven\n  a b c")
                .runs(_ -> {})));

        assertThat(HelpText.of(deep, deep.root().descendant("a b c").orElseThrow(), 20))
                .containsSequence("one two three four", "five six seven", "  a b c");
    }
}
