package dev.quorate.console.line;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.session.SettingName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.shell.core.command.Command;

/** Parses with the console's own lexer and declarations. */
public record BindingParser(Supplier<Binder> binder) implements CommandParser {

    public BindingParser(Binder binder) {
        this(() -> binder);
    }

    @Override
    public Optional<Command> parse(String text) {
        List<SourceText> lines = Lexer.lex(text).lines();
        try {
            return lines.size() == 1 ? Optional.of(command(binder.get().bind(lines.getFirst()))) : Optional.empty();
        } catch (BindException | OperatorException _) {
            return Optional.empty();
        }
    }

    @Override
    public String harmless(String text) {
        return new HarmlessLine(binder.get().catalog()).of(text);
    }

    private static Command command(ParsedCommand parsed) {
        Map<String, List<String>> flags = new TreeMap<>();
        parsed.flagWords().forEach((flag, words) -> flags.put(flag.name(), words));
        if (parsed.settings().has(SettingName.USER)) {
            flags.put(SettingName.USER.word(), List.of()); // without its value, which can have a password
        }
        return new Command(
                parsed.command().words(),
                parsed.positionals().stream().map(Word::text).toList(),
                flags);
    }
}
