package dev.quorate.kernel.output;

/**
 * How a result is written. {@code AUTO} is a table for lists and statuses at a terminal, {@code SIMPLE} otherwise.
 */
public enum OutputFormat {
    AUTO,
    TABLE,
    SIMPLE,
    JSON,
    YAML,
    FIELDS,
    PROTOBUF,
    CSV,
    MD,
    JSONL;

    /** Resolves {@code AUTO} to one of the other formats. */
    public OutputFormat resolve(View view, Surface surface) {
        if (this != AUTO) {
            return this;
        }
        return (surface.terminal() || surface.expands()) && view.tabular() ? TABLE : SIMPLE;
    }
}
