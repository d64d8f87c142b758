package dev.quorate.kernel.output;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;

/**
 * Writes the views of one command. Each view is flushed when it is complete, so that the next program in a pipe gets it at
 * once. Not thread-safe.
 */
public final class ViewWriter {

    private static final int BUFFER_BYTES = 1 << 16;

    private final OutputStream out;
    private final Surface surface;
    private final Compat compat;
    private final boolean hexIds;
    private int documents;
    private List<String> columns = List.of();

    /** A writer whose output is not pinned to a release of etcdctl. */
    public ViewWriter(OutputStream out, Surface surface) {
        this(out, surface, Compat.AUTO, false);
    }

    /** @param hex whether to write IDs in hexadecimal, if that release supports it */
    public ViewWriter(OutputStream out, Surface surface, Compat compat, boolean hex) {
        this.out = out;
        this.surface = surface;
        this.compat = compat;
        this.hexIds = hex && compat.since(Compat.V3_6);
    }

    /** @throws OperatorException if the view does not support the format, or the output cannot be written */
    public void write(View result, OutputFormat format) {
        View whole = result.as(compat);
        boolean folds = format == OutputFormat.AUTO && surface.terminal() && !surface.full() && !surface.expands();
        if (folds && whole instanceof ReportView && whole.tabular()) {
            columns = whole.table().columns();
        }
        View view = folds && whole instanceof Foldable foldable ? fitted(foldable) : whole;
        try {
            if (out instanceof VisibleOutput terminal && !view.live()) {
                terminal.paged(page -> write(view, format, page));
            } else {
                write(view, format, out);
            }
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private View fitted(Foldable whole) {
        int room = surface.height() - whole.rowsAfter(surface);
        View form = whole;
        Iterator<View> shorter = whole.shorter().iterator();
        while (height(form) > room && shorter.hasNext()) {
            form = shorter.next();
        }
        return form;
    }

    private int height(View view) {
        var text = new ByteArrayOutputStream();
        render(view, OutputFormat.AUTO, text::writeBytes);
        return RawText.of(text.toByteArray())
                .lines()
                .mapToInt(surface::rowsOfLine)
                .sum();
    }

    private void write(View view, OutputFormat format, OutputStream target) throws IOException {
        var buffer = new BufferedOutputStream(target, BUFFER_BYTES);
        render(view, format, new BufferedSink(buffer, target));
        buffer.flush();
    }

    private void render(View view, OutputFormat format, LineSink sink) {
        boolean decodes = format == OutputFormat.AUTO && surface.terminal();
        if (decodes && !surface.expands() && view instanceof ReportView reported) {
            reported.report().write(textual(sink, true), surface);
            return;
        }
        switch (format.resolve(view, surface)) {
            case AUTO, SIMPLE -> view.lines(textual(sink, decodes));
            case FIELDS -> view.fields(textual(sink));
            case JSON -> json(view, sink);
            case YAML -> yaml(view, sink);
            case TABLE -> table(view, sink, decodes && !surface.expands());
            case CSV -> rows(view, sink).csv();
            case MD -> rows(view, sink).markdown();
            case JSONL -> rows(view, sink).jsonLines(new JsonRenderer(sink, surface.terminal()));
            case PROMETHEUS -> view.prometheus(textual(sink));
            case PROTOBUF -> view.protobuf(new CompatSink(sink, Surface.PIPE, compat, hexIds, false));
        }
    }

    /** Writes a table. Results that etcdctl prints regardless of the format are not tables there either. */
    private void table(View view, LineSink sink, boolean forPerson) {
        if (view.sameInEveryFormat() && compat != Compat.AUTO) {
            view.lines(textual(sink));
            return;
        }
        Table table = view.table();
        if (!(view instanceof FoldedView)) {
            columns = table.columns();
        }
        if (forPerson) {
            table = surface.full() ? view.inFull(table) : view.forPerson(table);
        }
        new TableRenderer(sink, surface, TableBorder.of(compat)).write(table);
    }

    private RowRenderer rows(View view, LineSink sink) {
        Table table = view.table();
        boolean continued = columns.equals(table.columns());
        columns = table.columns();
        return new RowRenderer(table, textual(sink), continued);
    }

    /** The columns of the last table that was written; empty if there was none. */
    public List<String> columns() {
        return columns;
    }

    private void json(View view, LineSink sink) {
        if (view.sameInEveryFormat()) {
            view.lines(textual(sink));
            return;
        }
        new JsonRenderer(sink, surface.terminal()).write(view.tree());
        sink.line("");
    }

    /** Writes each result of a command as one document of the same stream. */
    private void yaml(View view, LineSink sink) {
        if (documents++ > 0) {
            sink.line("---");
        }
        new YamlRenderer(sink).write(view.tree());
    }

    private LineSink textual(LineSink sink) {
        return textual(sink, false);
    }

    private LineSink textual(LineSink sink, boolean decodes) {
        return new CompatSink(sink, surface, compat, hexIds, decodes);
    }

    /** Collects lines in a buffer before they are written to {@code out}. */
    private record BufferedSink(OutputStream buffer, OutputStream out) implements LineSink {
        @Override
        public void write(byte[] bytes) {
            try {
                buffer.write(bytes);
            } catch (IOException e) {
                throw cannotWrite(e);
            }
        }

        @Override
        public void write(String text, Emphasis emphasis) {
            if (emphasis == Emphasis.NONE || !(out instanceof VisibleOutput terminal)) {
                write(RawText.bytes(text));
                return;
            }
            try {
                buffer.flush();
                terminal.write(text, emphasis);
            } catch (IOException e) {
                throw cannotWrite(e);
            }
        }
    }

    private static OperatorException cannotWrite(IOException cause) {
        return OperatorException.of(ExitCode.IO, "cannot write the result: " + cause.getMessage(), cause);
    }

    /**
     * A sink that knows which release it writes for. For a terminal, it makes control characters visible and folds sentences.
     */
    private record CompatSink(LineSink sink, Surface surface, Compat compat, boolean hexIds, boolean decodes)
            implements LineSink {

        @Override
        public void write(byte[] bytes) {
            sink.write(surface.terminal() ? Visible.lines(bytes) : bytes);
        }

        @Override
        public void words(String text) {
            (surface.terminal() ? Folding.paragraph(text.stripTrailing(), surface.width()) : List.of(text))
                    .forEach(this::line);
        }

        @Override
        public void word(byte[] bytes) {
            sink.line(surface.terminal() ? RawText.bytes(Quoting.shown(bytes)) : bytes);
        }

        @Override
        public void write(String text, Emphasis emphasis) {
            sink.write(surface.terminal() ? Visible.text(text) : text, emphasis);
        }

        @Override
        public void words(MarkedLine line) {
            if (line.emphasis() == Emphasis.NONE || !surface.terminal()) {
                words(line.text());
            } else {
                line.folded(surface.width()).forEach(this::line);
            }
        }

        @Override
        public void line(MarkedLine line) {
            write(line.before(), Emphasis.NONE);
            write(line.marked(), line.emphasis());
            line(line.after());
        }
    }
}
