package dev.quorate.feature.admin.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Values;
import dev.quorate.testing.Lines;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PermittedKeysTest {

    private static final PermittedKeys KEYS = PermittedKeys.named("grants");
    private static final CommandSpec GRANT = CommandSpec.named("grant", "Grants")
            .arguments(KEYS.key(), KEYS.end())
            .flags(KEYS.prefix(), KEYS.fromKey())
            .runs(invocation -> {});

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/*|/* is a single key, not a pattern; specify / --prefix to select all keys that begin with /",
                "/app/*|/app/* is a single key, not a pattern; specify /app/ --prefix to select all keys"
                        + " that begin with /app/",
                "/app/**|/app/** is a single key, not a pattern; specify /app/ --prefix to select all keys"
                        + " that begin with /app/",
                "/a/*/b|/a/*/b is a single key, not a pattern; specify /a/ --prefix to select all keys"
                        + " that begin with /a/",
                "*|* is a single key, not a pattern; specify '' --prefix to select all keys that begin with ''",
                "/app/|/app/ is a single key; specify /app/ --prefix to select all keys that begin with /app/",
                "/* --prefix|the * in /* is an ordinary character, not a wildcard; specify / --prefix to"
                        + " select all keys that begin with /",
            })
    void saysThatEtcdKnowsNoPatternsAndNoDirectories(String words, String said) {
        assertThat(KEYS.takenLiterally(bind(words))).contains(said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/app", "/app/ --prefix", "/app/ --from-key", "/app/ /app0", "a*b", "'' --prefix"})
    void saysNothingOfWhatIsMeantAsItStands(String words) {
        assertThat(KEYS.takenLiterally(bind(words))).isEmpty();
    }

    private static Values bind(String words) {
        return Lines.bind(
                List.of(GRANT), List.of(("grant " + words).replace("''", "").split(" ")));
    }
}
