package dev.quorate.kernel.output;

/** A result whose {@code simple} and {@code fields} formats are made from its table. */
public interface TableView extends View {

    @Override
    default void lines(LineSink out) {
        table().writeLines(out);
    }

    @Override
    default void fields(LineSink out) {
        table().writeFields(out);
    }

    @Override
    default boolean tabular() {
        return true;
    }
}
