package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Compare;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.EditorProgram;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.session.Connections;
import dev.quorate.session.undo.UndoJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code edit}: changes the value of a key in the operator's editor, unless somebody else changes it meanwhile. */
final class KeyEdit {

    private static final Argument<String> KEY =
            Argument.required("key", ValueTypes.KEY, "the key; it is created if it does not exist");
    private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z0-9]{1,8}$");

    private final Connections connections;
    private final UndoJournal journal;
    private final EditorProgram editor;

    KeyEdit(Connections connections, UndoJournal journal, EditorProgram editor) {
        this.connections = connections;
        this.journal = journal;
        this.editor = editor;
    }

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("edit", "Changes the value of a key in an editor")
                .sends("KV.Range", "KV.Txn")
                .alias("kv edit")
                .details("""
                        Opens $VISUAL, $EDITOR or vi. The value is written only if it was changed, and only if nobody else \
                        changed the key in the meantime. The key keeps its lease. kv revert --last undoes it.

                          edit /app/config.yaml\
                        """)
                .arguments(KEY)
                .foregroundOnly()
                .effect(Effect.WRITES);
    }

    void run(Invocation line) throws InterruptedException {
        Bytes key = Bytes.of(line.get(KEY));
        Keys keys = connections.client().keys();
        Optional<KeyValue> present = keys.range(RangeRequest.of(KeyRange.single(key))).keyValues().stream()
                .findFirst();
        Bytes before = present.map(KeyValue::value).orElse(Bytes.EMPTY);
        requireText(key, before);
        try (EditedFile file = EditedFile.of("value" + extension(line.get(KEY)), before)) {
            Bytes now = edited(file, line);
            if (now.equals(before)) {
                line.note("unchanged, nothing was written");

            } else {
                write(new Change(key, present, now), file);
                line.note("wrote " + Quoting.shown(key.unsafeArray()));
            }
        } catch (IOException e) {
            throw new OperatorException(
                    Failure.of(ExitCode.IO, "the value cannot be edited in a temporary file: " + e.getMessage()), e);
        }
    }

    private Bytes edited(EditedFile file, Invocation line) throws IOException, InterruptedException {
        try (var _ = line.lendTerminal()) {
            return file.edited(editor).orElseThrow(() -> editorFailed(file));
        } catch (InterruptedException e) {
            file.kept().ifPresent(text -> line.note(whereItIs(text)));
            throw e;
        }
    }

    /** @param present the key before it was edited; empty if it did not exist */
    private record Change(Bytes key, Optional<KeyValue> present, Bytes value) {

        TxnRequest request() {
            long revision = present.map(KeyValue::modRevision).orElse(0L);
            PutRequest put = new PutRequest(key, value, 0, false, false, present.isPresent());
            return new TxnRequest(
                    List.of(new Compare.OfNumber(key, Compare.Operator.EQUAL, Compare.NumberTarget.MODIFY, revision)),
                    List.of(new Operation.Put(put)),
                    List.of());
        }
    }

    private void write(Change change, EditedFile file) {
        TxnResponse response;
        try {
            response = connections.client().keys().transact(change.request());
        } catch (FailureException e) {
            String known = e.failure().hint();
            String hint = (known == null ? "" : known + "; ") + whereItIs(file.keep());
            throw e.describedAs(e.failure().withHint(hint));
        }
        if (!response.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    Quoting.shown(change.key().unsafeArray())
                            + " was changed by somebody else meanwhile; nothing was written",
                    whereItIs(file.keep()));
        }
        journal.recorded(response, change.request());
    }

    private static String whereItIs(Path file) {
        return "your text is in " + file + "; edit the key again";
    }

    private OperatorException editorFailed(EditedFile file) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the editor \"" + editor.command() + "\" failed; nothing was written",
                file.kept().map(KeyEdit::whereItIs).orElse("set EDITOR to use another one"));
    }

    /** Editors change bytes that are not text. */
    private static void requireText(Bytes key, Bytes value) {
        String text = RawText.of(value.unsafeArray());
        if (!RawText.isUnicode(text) || text.chars().anyMatch(KeyEdit::isBinary)) {
            String name = Quoting.shown(key.unsafeArray());
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the value of " + name + " is not text, and an editor would damage it",
                    "get " + name + " --print-value-only shows it");
        }
    }

    private static boolean isBinary(int character) {
        return Character.isISOControl(character) && "\n\r\t".indexOf(character) < 0;
    }

    private static String extension(String key) {
        Matcher extension = EXTENSION.matcher(key);
        return extension.find() ? extension.group() : "";
    }
}
