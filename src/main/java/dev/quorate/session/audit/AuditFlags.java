package dev.quorate.session.audit;

import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The words of commands that read the audit log. */
public final class AuditFlags {

    public static final ValueType<String> CLUSTER =
            ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT);
    public static final Flag<Optional<Path>> FILE = Flag.optional(
            "file",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "the audit log (default: audit.jsonl in Quorate's state directory)");
    public static final Flag<Boolean> ALL =
            Flag.bool("all", "include read-only commands, every step, and every command that was run on a host");

    private AuditFlags() {}

    public static AuditQuery.Detail detail(Values values, AuditQuery.Detail usual) {
        return values.get(ALL) ? AuditQuery.Detail.ALL : usual;
    }
}
