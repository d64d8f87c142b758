package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.Pipeline;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.Session;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/** Passes inner commands through the executor, like typed ones. */
record InnerCommandRunner(CommandInvocation outer, CommandExecutor executor, Binder binder, CommandSessions sessions)
        implements InnerCommands {

    private static final List<SettingName> LOGIN =
            List.of(SettingName.USER, SettingName.PASSWORD, SettingName.PASSWORD_FILE, SettingName.AUTH_JWT_TOKEN);

    private static final ScopedValue<Boolean> RUNNING = ScopedValue.newInstance();

    /** Whether this thread runs an inner command. */
    static boolean isRunning() {
        return RUNNING.isBound();
    }

    @Override
    public void run(String command) {
        ParsedCommand parsed = inheriting(bind(command));
        ScopedValue.where(RUNNING, true).run(() -> executor.runInner(parsed, guard(parsed), streams()));
    }

    @Override
    public CommandSpec declaration(String command) {
        return bind(command).command();
    }

    @Override
    public <T> T as(String command, Work<T> work) throws Exception {
        return as(inheriting(bind(command)), work);
    }

    @Override
    public <T> T asOuter(Work<T> work) throws Exception {
        return as(outer.parsed(), work);
    }

    private <T> T as(ParsedCommand parsed, Work<T> work) throws Exception {
        ProtectionGuard guard = guard(parsed);
        return sessions.sessions()
                .under(guard.session(), () -> work.on(new CommandInvocation(parsed, guard, streams())));
    }

    @Override
    public void show(View view) {
        Streams streams = streams().withoutPager();
        new ViewWriter(streams.out(), outer.full() ? streams.surface().inFull() : streams.surface())
                .write(view, sharesOutput() ? outer.format() : OutputFormat.SIMPLE);
    }

    @Override
    public boolean sharesOutput() {
        return CommandInvocation.streamsBeforeFilters(outer).surface().terminal()
                && Set.of(OutputFormat.AUTO, OutputFormat.TABLE, OutputFormat.SIMPLE)
                        .contains(outer.format());
    }

    /** Parts of the text may come from a cluster, so it can neither reach a shell or a file nor answer its own questions. */
    private ParsedCommand bind(String command) {
        Lexed lexed = Lexer.lex(command);
        if (!lexed.faults().isEmpty() || lexed.lines().size() != 1) {
            throw notPlain(command);
        }
        try {
            ParsedCommand parsed = binder.bind(lexed.lines().getFirst());
            if (!parsed.pipeline().equals(Pipeline.NONE)
                    || parsed.source().background()
                    || parsed.settings().has(SettingName.YES)
                    || parsed.settings().has(SettingName.DRY_RUN)) {
                throw notPlain(command);
            }
            return parsed;
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    private static OperatorException notPlain(String command) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "'%s' is not a single plain command, so it was not run".formatted(command),
                "check the command, and run it yourself if it is right");
    }

    private ParsedCommand inheriting(ParsedCommand parsed) {
        SettingValues given = outer.guard().session().layers().line();
        SettingValues settings = given.except(SettingName.Part.CONNECTION)
                .overlaidBy(parsed.settings())
                .with(SettingName.DRY_RUN, Boolean.toString(outer.dryRun()))
                .with(SettingName.YES, Boolean.toString(outer.assumeYes()));
        for (SettingName name : LOGIN) {
            if (given.has(name)) {
                settings = settings.with(name, given.find(name).orElseThrow());
            }
        }
        return parsed.with(
                parsed.flags(),
                parsed.arguments(),
                sharesOutput() ? settings : settings.with(SettingName.WRITE_OUT, "simple"));
    }

    private ProtectionGuard guard(ParsedCommand parsed) {
        Session session = sessions.resolver().overlay(sessions.sessions().standing(), parsed.settings());
        return new ProtectionGuard(
                outer.guard().protection(), session, outer.guard().script());
    }

    private Streams streams() {
        Streams streams = CommandInvocation.streamsBeforeFilters(outer);
        return sharesOutput() ? streams : streams.writing(new Notes(streams.error()), Surface.PIPE);
    }

    /** Turns each line that is written into a note. */
    private static final class Notes extends OutputStream {

        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final Streams.Talk error;

        Notes(Streams.Talk error) {
            this.error = error;
        }

        @Override
        public synchronized void write(int one) {
            if (one == '\n') {
                error.line(RawText.of(line.toByteArray()));
                line.reset();
            } else {
                line.write(one);
            }
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            for (int index = offset; index < offset + length; index++) {
                write(bytes[index]);
            }
        }
    }
}
