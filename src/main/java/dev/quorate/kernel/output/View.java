package dev.quorate.kernel.output;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;

/**
 * One result of a command, in several forms. {@code json} and {@code yaml} write the tree, {@code table} writes the table,
 * and {@code simple} writes the lines. {@code fields} has its own names and order in etcdctl, so a view defines it
 * separately.
 *
 * <p>A view may stream: each form is requested at most once.
 */
public interface View {

    /** The result with the field names of etcdctl's JSON, if etcdctl has this result. */
    Tree tree();

    Table table();

    /**
     * What a terminal shows of {@code table} if no format is chosen. Filters and all formats get the table itself, so this form may be
     * reworded freely.
     */
    default Table forPerson(Table table) {
        return table;
    }

    /** What a terminal shows with {@code --full}, for a view whose usual form omits something. */
    default Table inFull(Table table) {
        return forPerson(table);
    }

    /** The result as etcdctl's {@code simple} format writes it, byte for byte. */
    void lines(LineSink out);

    /**
     * The result as etcdctl's {@code fields} format writes it: {@code "Name" : value}. The default is the same as the lines.
     */
    default void fields(LineSink out) {
        lines(out);
    }

    /**
     * Whether {@code AUTO} shows this result as a table at a terminal: true for lists and statuses, false for single values.
     */
    default boolean tabular() {
        return false;
    }

    /** Whether more results follow as they happen, as in {@code watch}, so that none of them may wait in a pager. */
    default boolean live() {
        return false;
    }

    /**
     * This result as the release {@code compat} prints it, if releases of etcdctl differ in more than its lines and fields.
     */
    default View as(Compat compat) {
        return this;
    }

    /**
     * Whether JSON and protobuf print the lines too, as in etcdctl for results that it prints regardless of the format:
     * {@code version}, {@code compaction}. YAML still has its own form, and so do tables unless output is pinned to a
     * release.
     */
    default boolean sameInEveryFormat() {
        return false;
    }

    /** Writes the result as metrics in Prometheus's text format, if it has any. */
    default void prometheus(LineSink out) {
        throw OutputFormat.noMetrics();
    }

    /** Writes the response as the bytes of its protobuf message, if etcdctl supports that. */
    default void protobuf(LineSink out) {
        if (sameInEveryFormat()) {
            lines(out);
            return;
        }
        throw OperatorException.of(
                ExitCode.BAD_FEATURE, "protobuf not supported as output format", "use simple, json, yaml or fields");
    }
}
