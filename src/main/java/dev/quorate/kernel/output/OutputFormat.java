package dev.quorate.kernel.output;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;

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
    JSONL,
    PROMETHEUS;

    /** The error for a command that has no metrics to write. */
    public static OperatorException noMetrics() {
        return OperatorException.of(
                ExitCode.BAD_FEATURE,
                "only doctor supports the output format prometheus",
                "use simple, table, json or yaml for this command");
    }

    /** Resolves {@code AUTO} to one of the other formats. */
    public OutputFormat resolve(View view, Surface surface) {
        if (this != AUTO) {
            return this;
        }
        return (surface.terminal() || surface.expands()) && view.tabular() ? TABLE : SIMPLE;
    }
}
