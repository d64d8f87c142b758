package dev.quorate.kernel.output;

import java.util.List;

/** A shorter form of a {@link Foldable} result. */
public record FoldedView(Table table) implements TableView {

    /** A form without rows. */
    public static View of(Caption text) {
        return new FoldedView(Table.leftAligned(List.of(), List.of()).withCaption(text));
    }

    public static View of(List<String> lines) {
        return of(new Caption(String.join("\n", lines), List.of()));
    }

    /** {@code table}, with a last line that says what it omits. */
    public static View of(Table table, String omitted) {
        return new FoldedView(table.withCaption((table.caption().text() + "\n" + omits(omitted)).strip()));
    }

    /** The line that says what a form omits. */
    public static String omits(String what) {
        return "Add --full to see " + what + ".";
    }

    @Override
    public Tree tree() {
        return Tree.array(table.objects(heading -> heading));
    }
}
