package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.environment.NamedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.session.Connections;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.undo.KeyChanges;
import dev.quorate.session.undo.KeyRestore;
import dev.quorate.session.undo.UndoJournal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** {@code kv import}: writes the keys of a key file that differ from those in the cluster. */
record KeyImport(Connections connections, UndoJournal journal, StateDirectory stateDirectory) {

    private static final int BYTES_IN_MEMORY = 16 << 20;

    private static final Argument<String> FILE =
            Argument.required("file", ValueTypes.FILE, "a JSON or YAML file, or - for standard input");
    private static final Flag<Optional<String>> PREFIX =
            Flag.optional("prefix", ValueTypes.KEY, "refuse the file if one of its keys does not have this prefix");
    private static final Flag<Boolean> DELETE =
            Flag.bool("delete", "also delete the keys with the --prefix that are not in the file");

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("kv import", "Writes the keys of a JSON or YAML file to the cluster")
                .sends("KV.Txn")
                .details("""
                        Checks the whole file, shows the differences and asks for confirmation. --dry-run prints all \
                        differences. Only keys that differ are written, and existing keys keep their leases. A key whose lease no longer exists is skipped. A large import \
                        takes several transactions. To undo it, run kv revert --last. The output of get -w json and get -w jsonl can be imported too.
                        """)
                .example("kv import app.yaml")
                .example("kv import app.yaml --prefix /app/ --delete")
                .arguments(FILE)
                .flags(PREFIX, DELETE, KeyRestore.PERMANENT)
                .effect(Effect.DESTROYS)
                .inScripts(KeyImport::requirePrefixToDelete);
    }

    private static void requirePrefixToDelete(Values values) {
        if (values.get(DELETE) && !values.given(PREFIX)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--delete requires --prefix",
                    "add the prefix in which keys may be deleted, for example --prefix /app/");
        }
    }

    void run(Invocation invocation) {
        requirePrefixToDelete(invocation);
        String source = invocation.get(FILE).equals("-") ? "standard input" : invocation.get(FILE);
        try (var entries = new SortedEntries(stateDirectory.directory(), BYTES_IN_MEMORY)) {
            read(invocation, source, entries);
            Optional<KeyRange> used =
                    checkedRange(entries, source, invocation.get(PREFIX).map(Bytes::of));
            if (used.isEmpty() && !invocation.get(DELETE)) {
                invocation.note("nothing to import: " + source + " contains no keys");
                return;
            }
            KeyRange range = invocation.get(DELETE)
                    ? KeyRange.prefix(Bytes.of(invocation.get(PREFIX).orElseThrow()))
                    : used.orElseThrow();
            KeyChanges.Source all = KeyChanges.fromNow(connections.client().keys(), range, () -> pages(entries))
                    .keepingLeases();
            new KeyRestore(connections, journal)
                    .load(invocation, invocation.get(DELETE) ? all : all.withoutDeletions());
        } catch (IOException e) {
            throw KeyFileCommands.failed("cannot read " + source, e);
        } catch (UncheckedIOException e) {
            throw KeyFileCommands.failed(
                    "cannot use a temporary file in " + stateDirectory.directory(),
                    Objects.requireNonNull(e.getCause()));
        }
    }

    private static void read(Invocation invocation, String source, SortedEntries entries) throws IOException {
        if (invocation.get(FILE).equals("-")) {
            KeyFileReader.read(source, invocation.input(), entries::add);
            return;
        }
        try (InputStream content = NamedFile.open(Path.of(source))) {
            KeyFileReader.read(source, content, entries::add);
        }
    }

    /**
     * The range from the first key to the last; empty if there is no key.
     *
     * @throws OperatorException if a key occurs twice or does not have {@code prefix}
     */
    private static Optional<KeyRange> checkedRange(SortedEntries entries, String source, Optional<Bytes> prefix) {
        KeyEntry first = null;
        KeyEntry last = null;
        for (KeyEntry entry : entries) {
            if (last != null && last.key().equals(entry.key())) {
                throw invalid(source, entry, "is already on line " + last.line(), "remove one of the two entries");
            }
            if (prefix.isPresent() && !entry.key().startsWith(prefix.get())) {
                throw invalid(
                        source,
                        entry,
                        "does not have the prefix " + KeyFileReader.shown(prefix.get()),
                        "correct the key or --prefix");
            }
            first = first == null ? entry : first;
            last = entry;
        }
        return first == null || last == null
                ? Optional.empty()
                : Optional.of(KeyRange.between(first.key(), KeyRange.after(last.key())));
    }

    private static OperatorException invalid(String source, KeyEntry entry, String what, String hint) {
        return KeyFileReader.refusal(
                source + ", line " + entry.line() + ": the key " + KeyFileReader.shown(entry.key()) + " " + what, hint);
    }

    private static RangePages pages(SortedEntries entries) {
        return new RangePages(
                new ResponseHeader(0, 0, 0, 0),
                0,
                false,
                new MappedRows<>(entries, entry -> new KeyValue(entry.key(), entry.value(), 0, 0, 0, entry.lease())));
    }
}
