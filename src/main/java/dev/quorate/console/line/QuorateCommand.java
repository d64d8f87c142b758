package dev.quorate.console.line;

import dev.quorate.base.job.ByteProgress;
import dev.quorate.base.job.LoadNotice;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.ByteProgressText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.shell.core.command.AbstractCommand;
import org.springframework.shell.core.command.CommandContext;
import org.springframework.shell.core.command.CommandOption;
import org.springframework.shell.core.command.ExitStatus;

/** A declared command in Spring Shell's registry, from which help reads its texts and options. */
public final class QuorateCommand extends AbstractCommand {

    /** Spring Shell's short name for an option that has none. */
    public static final char NO_LETTER = ' ';

    private final CommandSpec spec;

    QuorateCommand(CommandSpec spec) {
        // Never hidden: the registry does not find a hidden command, but ours are only left out of help and completion.
        super(spec.words(), spec.summary(), spec.group(), spec.details(), false);
        this.spec = spec;

        setAliases(spec.aliases());
    }

    /** The declaration, for what Spring Shell's model lacks: the names of arguments, the types of values, the effects. */
    public CommandSpec spec() {
        return spec;
    }

    /** Converted on request, because only help needs the options of all commands. */
    @Override
    public List<CommandOption> getOptions() {
        return optionsOf(spec.flags());
    }

    /** The options that help lists for {@code flags}. The value of each is its placeholder; a switch has none. */
    public static List<CommandOption> optionsOf(List<Flag<?>> flags) {
        return flags.stream()
                .filter(flag -> !flag.hidden())
                .map(flag -> option(flag, flag.takesWord() ? flag.type().placeholder() : null))
                .toList();
    }

    static CommandOption option(Flag<?> flag, @Nullable String value) {
        return new CommandOption(
                flag.shortName().orElse(NO_LETTER),
                flag.name(),
                flag.description(),
                false,
                flag.shownDefault().orElse(null),
                value,
                flag.takesWord() ? String.class : Boolean.class);
    }

    /** The {@link Binder} turns a request for help into the command {@code help}. What arrives here is {@code --help=false}. */
    @Override
    protected boolean isHelp(CommandOption option) {
        return false;
    }

    @Override
    public ExitStatus doExecute(CommandContext context) throws Exception {
        Invocation command = ((InvocationStreams) context.inputReader()).invocation();
        ByteProgress.observed(
                command.statusRow().map(ByteProgressText::new).orElseGet(() -> ByteProgressText.asLines(command::note)),
                () -> LoadNotice.observed(command::note, () -> spec.handler().run(command)));
        return ExitStatus.OK;
    }
}
