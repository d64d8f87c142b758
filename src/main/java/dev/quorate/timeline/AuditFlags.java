package dev.quorate.timeline;

import dev.quorate.command.CompletionKind;
import dev.quorate.command.Flag;
import dev.quorate.command.ValueType;
import dev.quorate.command.ValueTypes;
import java.nio.file.Path;
import java.util.Optional;

/** The words of commands that read the audit log. */
final class AuditFlags {

    static final ValueType<String> CLUSTER = ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT);
    static final Flag<Optional<Path>> FILE = Flag.optional(
            "file",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "the audit log (default: audit.jsonl in quorate's home directory)");
    static final Flag<Boolean> ALL = Flag.bool("all", "includes lines that only read, and each command on a host");

    private AuditFlags() {}
}
