package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.base.job.Tolerated;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.ParsedValues;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.TerminalMode;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.output.filter.FilteredView;
import dev.quorate.kernel.output.filter.TableFilter;
import dev.quorate.session.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A bound line with its streams and its session. */
public final class CommandInvocation implements Invocation, ParsedValues {

    private static final int PREVIEW_COLUMNS = 80;

    private final ParsedCommand parsed;
    private final ProtectionGuard guard;
    private final Session.Options options;
    private final Streams streams;
    private final OperatorInput answers;
    private final ViewWriter views;
    private final boolean inner = InnerCommandRunner.isRunning();
    private final List<DryRunResult> dryRunResults = new ArrayList<>();

    /** @param guard checks lines that are part of {@code parsed} */
    CommandInvocation(ParsedCommand parsed, ProtectionGuard guard, Streams streams) {
        this.parsed = parsed;
        this.guard = guard;
        this.options = guard.session().options();
        this.streams = streams;
        this.answers = new OperatorInput(parsed, guard, streams);
        Surface surface = options.full() ? streams.surface().inFull() : streams.surface();
        this.views = new ViewWriter(
                streams.out(), options.expand() ? surface.expanding() : surface, options.compat(), options.hex());
    }

    /** Runs the line's command, which is one of {@code catalog}. */
    void runIn(CommandCatalog catalog) throws Exception {
        try (var _ = new CommandNotes(this::note);
                var _ = new Tolerated(debug() ? this::note : _ -> {})) {
            catalog.execute(parsed, this);
        }
    }

    ProtectionGuard guard() {
        return guard;
    }

    /** The columns of the last table that was printed without filters; empty if there was none. */
    List<String> shownColumns() {
        return parsed.pipeline().filters().isEmpty() ? views.columns() : List.of();
    }

    /** The streams of {@code invocation}, for a command that runs lines itself. */
    public static Streams streams(Invocation invocation) {
        Streams streams = streamsBeforeFilters(invocation);
        ((CommandInvocation) invocation).refuseFilters();
        if (streams.out() instanceof ShellPipe pipe) {
            pipe.outliveReader();
        }
        return streams;
    }

    /** {@code inner} with the filters of {@code invocation}, for a command that only repeats another line. */
    public static ParsedCommand filtered(Invocation invocation, ParsedCommand inner) {
        return invocation instanceof CommandInvocation bound ? inner.filteredBy(bound.parsed.pipeline()) : inner;
    }

    /** {@code invocation} with its filters but without {@code flag} and its redirection, for a command that repeats itself. */
    public static ParsedCommand without(Invocation invocation, Flag<?> flag) {
        ParsedCommand parsed = ((CommandInvocation) invocation).parsed;
        Map<Flag<?>, Object> flags = new LinkedHashMap<>(parsed.flags());
        flags.remove(flag);
        return filtered(invocation, parsed.with(flags, parsed.arguments(), parsed.settings()));
    }

    /** The streams of {@code invocation}, for a command that has passed on its filters. */
    public static Streams streamsBeforeFilters(Invocation invocation) {
        if (invocation instanceof CommandInvocation bound) {
            return bound.streams;
        }
        throw new IllegalArgumentException(invocation.command().words() + " runs in the shell only");
    }

    /** Filters need a table. Without this, the output of other commands would pass them unchanged. */
    private void refuseFilters() {
        if (!parsed.pipeline().filters().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the output of " + parsed.command().words()
                            + " cannot be filtered, because it is not a single table",
                    "pipe the output to a shell command instead: | grep ...");
        }
    }

    @Override
    public ParsedCommand parsed() {
        return parsed;
    }

    @Override
    public Values bind(List<CommandSpec> commands, List<String> words) {
        return guarded(Binder.within(commands, words));
    }

    /** Checks the inner line, unless the outer line changes something: then it was already checked as a whole. */
    private Values guarded(Values inner) {
        if (parsed.command().effectOf().apply(parsed) == Effect.READS) {
            guard.pass(inner, this);
        }
        return inner;
    }

    @Override
    public void print(View view) {
        List<TableFilter> filters = parsed.pipeline().filters();
        views.write(filters.isEmpty() ? view : new FilteredView(view, filters), options.format());
    }

    @Override
    public void preview(View view) {
        if (streams.surface().terminal() || !interactive()) {
            print(view);
            return;
        }
        var text = new ByteArrayOutputStream();
        new ViewWriter(text, Surface.terminal(PREVIEW_COLUMNS)).write(view, OutputFormat.AUTO);
        RawText.of(text.toByteArray()).lines().forEach(this::note);
    }

    @Override
    public OutputFormat format() {
        boolean table = streams.surface().terminal();
        return options.format() == OutputFormat.AUTO && !table ? OutputFormat.SIMPLE : options.format();
    }

    @Override
    public void note(String message) {
        streams.error().line(message);
    }

    @Override
    public void tell(Report report) {
        report.markedLines(!brief()).forEach(streams.error()::line);
    }

    @Override
    public boolean inner() {
        return inner;
    }

    @Override
    public boolean showsReport() {
        return format() == OutputFormat.AUTO
                && !options.expand()
                && parsed.pipeline().filters().isEmpty();
    }

    @Override
    public boolean brief() {
        return streams.error().terminal() && !full() && !debug();
    }

    @Override
    public Optional<Consumer<String>> statusRow() {
        return streams.error().statusRow();
    }

    @Override
    public Optional<LiveScreen> openScreen() {
        return streams.terminal().openScreen();
    }

    @Override
    public TerminalMode lendTerminal() {
        return streams.terminal().lend();
    }

    @Override
    public OutputStream output() {
        refuseFilters();
        streams.terminal().share();
        return streams.out();
    }

    @Override
    public Optional<String> document() {
        return parsed.source().input();
    }

    @Override
    public InputStream input() {
        return document()
                .<InputStream>map(text -> new ByteArrayInputStream(RawText.bytes(text)))
                .orElse(streams.in());
    }

    @Override
    public String readLine(String prompt) {
        return answers.readInput(prompt);
    }

    @Override
    public char[] readSecret(String prompt) {
        return answers.readPassword(prompt);
    }

    @Override
    public boolean interactive() {
        return streams.questions().person() && !options.assumeYes();
    }

    @Override
    public boolean assumeYes() {
        return options.assumeYes();
    }

    @Override
    public boolean dryRun() {
        return options.dryRun();
    }

    @Override
    public void dryRunFound(DryRunResult result) {
        dryRunResults.add(result);
    }

    List<DryRunResult> dryRunResults() {
        return List.copyOf(dryRunResults);
    }

    @Override
    public boolean hex() {
        return options.hex();
    }

    @Override
    public boolean debug() {
        return options.debug();
    }

    @Override
    public boolean full() {
        return options.full();
    }

    @Override
    public boolean mayShorten() {
        return Invocation.super.mayShorten() && parsed.pipeline().filters().isEmpty();
    }

    @Override
    public boolean redirectedAtPrompt() {
        return !guard.script() && parsed.pipeline().target().isPresent();
    }
}
