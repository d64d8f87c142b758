package dev.quorate.console.line;

import static java.util.Objects.requireNonNull;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.session.SettingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.shell.core.command.CommandOption;
import org.springframework.shell.core.command.ParsedInput;

/** Parses with the console's own lexer and declarations. */
public record BindingParser(Supplier<Binder> binder) implements CommandParser {

    public BindingParser(Binder binder) {
        this(() -> binder);
    }

    @Override
    public Optional<Command> parse(String text) {
        try {
            return Optional.of(command(binder.get().parse(text)));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    @Override
    public String harmless(String text) {
        return new HarmlessLine(binder.get().catalog()).of(text);
    }

    private static Command command(ParsedInput parsed) {
        Map<String, List<String>> flags = new TreeMap<>();
        for (CommandOption option : parsed.options()) {
            flags.computeIfAbsent(requireNonNull(option.longName()), _ -> new ArrayList<>())
                    .add(requireNonNull(option.value()));
        }
        flags.replace(SettingName.USER.word(), List.of()); // without its value, which can have a password
        return new Command(
                Stream.concat(Stream.of(parsed.commandName()), parsed.subCommands().stream())
                        .collect(Collectors.joining(" ")),
                parsed.arguments().stream()
                        .map(word -> requireNonNull(word.value()))
                        .toList(),
                flags);
    }
}
