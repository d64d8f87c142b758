package dev.quorate.feature.observe.audit;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.AuditFlags;
import dev.quorate.session.audit.AuditQuery;
import dev.quorate.session.audit.AuditView;
import dev.quorate.session.audit.ChainReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code audit show} and {@code audit verify}. */
record AuditCommands(StateDirectory stateDirectory, CommandParser parser, Clock clock) implements CommandGroup {

    private static final Argument<Optional<String>> ANY_CLUSTER =
            Argument.optional("name", AuditFlags.CLUSTER, "the cluster (default: all)");
    private static final Flag<Optional<Duration>> SINCE = Flag.optional(
            "since", ValueTypes.DURATION, "show only entries from this period before now, such as 2h or 7d");
    private static final Flag<Integer> LIMIT = Flag.value(
                    "limit", ValueTypes.COUNT, 20, "maximum number of entries; the newest are shown")
            .shortName('n');
    private static final Flag<Optional<String>> HASH = Flag.optional(
            "hash",
            ValueType.of("hash", AuditCommands::hash),
            "the last hash from an earlier check, which the log must still contain");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("audit show", "Shows who changed what, according to the audit log")
                        .details("""
                        The audit log records every command, plan, step and change to a host that was made with this state directory. It has names, keys and paths, but no values, passwords or shell commands; *** marks what was removed. Times are in UTC.
                        By default, only the commands that can change something are listed. To see their steps, add --all or run recover timeline.
                          audit show
                          audit show prod --since 2h --all""")
                        .arguments(ANY_CLUSTER)
                        .flags(SINCE, LIMIT, AuditFlags.ALL, AuditFlags.FILE)
                        .runs(this::show),
                CommandSpec.named("audit verify", "Checks that no entry of the audit log was changed or removed")
                        .details("""
                        Each entry has a hash that covers all earlier entries. However, anyone who can write the file can also compute new hashes. To detect that, keep the last hash on another machine, and pass it to a later check with --hash. At 16 MiB, audit.jsonl is renamed to audit.jsonl.000001, and so on. The hash chain continues across these files. To start a new log, move audit.jsonl* to another directory.
                          audit verify""")
                        .flags(HASH, AuditFlags.FILE)
                        .runs(this::verify));
    }

    private void show(Invocation invocation) {
        Instant since = invocation.get(SINCE).map(clock.instant()::minus).orElse(Instant.MIN);
        AuditQuery query = new AuditQuery(
                invocation.get(ANY_CLUSTER),
                since,
                AuditFlags.detail(invocation, AuditQuery.Detail.COMMANDS),
                invocation.get(LIMIT));
        invocation.print(new AuditView(query.on(file(invocation), parser, invocation::note)));
    }

    private void verify(Invocation invocation) {
        AuditFile file = file(invocation);
        ChainReport report = file.verify(invocation.get(HASH));
        if (!report.problems().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    file.path() + " is not intact: " + String.join("; ", report.problems()),
                    "keep the log as evidence; to start a new one, move it to another directory together with"
                            + " its .head file and numbered files");
        }
        invocation.print(new ChainView(report));
    }

    private AuditFile file(Invocation invocation) {
        return new AuditFile(invocation.get(AuditFlags.FILE).orElseGet(stateDirectory::audit));
    }

    private static String hash(String word) throws BadValueException {
        if (!word.matches("\\p{XDigit}{64}")) {
            throw new BadValueException("must be 64 hexadecimal digits, as printed by audit verify");
        }
        return word.toLowerCase(Locale.ROOT);
    }
}
