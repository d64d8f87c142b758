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
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.EditorProgram;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.model.spec.file.PlainYaml;
import dev.quorate.session.Connections;
import dev.quorate.session.undo.UndoJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code edit}: changes the value of a key in the operator's editor, unless somebody else changes it meanwhile. */
record KeyEdit(Connections connections, UndoJournal journal, EditorProgram editor) {

    private static final Argument<String> KEY =
            Argument.required("key", ValueTypes.KEY, "the key; it is created if it does not exist");
    private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z0-9]{1,8}$");

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("edit", "Changes the value of a key in an editor")
                .sends("KV.Range", "KV.Txn")
                .details("""
                        Opens the value in $VISUAL, $EDITOR or vi. The value is written only if you changed it and no other client changed the key in the meantime. The key keeps its lease. To undo the change, run kv revert --last.
                        JSON that is stored on one line opens indented, and is stored on one line again. Valid JSON is never replaced by invalid JSON. The same applies to YAML, if the key ends in .yaml or .yml, or its value is a YAML mapping of several lines. At a terminal, the changed lines are shown.

                          edit /app/config.yaml""")
                .arguments(KEY)
                .foregroundOnly()
                .effect(Effect.WRITES);
    }

    void run(Invocation invocation) throws InterruptedException {
        Bytes key = Bytes.of(invocation.get(KEY));
        Keys keys = connections.client().keys();
        Optional<KeyValue> present = keys.range(RangeRequest.of(KeyRange.single(key))).keyValues().stream()
                .findFirst();
        Bytes before = present.map(KeyValue::value).orElse(Bytes.EMPTY);
        requireText(key, before);
        Optional<JsonValue> json = JsonValue.of(before.word());
        Bytes opened = json.map(value -> Bytes.of(value.opened())).orElse(before);
        try (EditedFile file =
                EditedFile.of("value" + (json.isPresent() ? ".json" : extension(invocation.get(KEY))), opened)) {
            Optional<ValueSyntax> syntax = ValueSyntax.of(invocation.get(KEY), before.word());
            Bytes typed =
                    syntax.isPresent() ? edited(file, invocation, syntax.get(), opened) : edited(file, invocation);
            Bytes now =
                    json.map(value -> Bytes.of(value.restyled(typed.word()))).orElse(typed);
            if (now.equals(before)) {
                invocation.note("the value is unchanged, so nothing was written");
                ReplayNotes.current().omit();
            } else {
                write(new Change(key, present, now), file);
                ReplayNotes.current().replaceBy("put", wordsOfPut(present, now));
                if (invocation.interactive()) {
                    ValueDifference.of(opened.word(), typed.word()).forEach(invocation::note);
                }
                invocation.note("wrote " + Quoting.shown(key.unsafeArray()));
            }
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO, "the value cannot be edited in a temporary file: " + e.getMessage(), e);
        }
    }

    private static List<String> wordsOfPut(Optional<KeyValue> present, Bytes value) {
        boolean leased = present.isPresent() && present.get().lease() != 0;
        return leased ? List.of("--ignore-lease", "--", value.word()) : List.of("--", value.word());
    }

    /** At a terminal, the operator can correct a text that is no longer valid. */
    private Bytes edited(EditedFile file, Invocation invocation, ValueSyntax syntax, Bytes opened)
            throws IOException, InterruptedException {
        while (true) {
            Bytes typed = edited(file, invocation);
            Optional<String> fault =
                    RawText.isUnicode(typed.word()) ? syntax.fault(typed.word()) : Optional.of("it is not UTF-8");
            if (fault.isEmpty() || typed.equals(opened)) {
                return typed;
            }
            // The text must survive an interruption of the question too.
            Path kept = file.keep();
            String what = "the new value is not valid " + syntax + " (" + fault.get() + ")";
            if (!invocation.interactive() || !reopens(invocation, what, kept)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        what + "; nothing was written",
                        whereItIs(kept) + ". To store a value that is not " + syntax + ", run put KEY VALUE");
            }
        }
    }

    private static boolean reopens(Invocation invocation, String what, Path kept) {
        invocation.note(what + "; your text is in " + kept);
        return invocation.readLine("Open the editor again? (yes/no) ").strip().matches("(?i)y|yes");
    }

    private Bytes edited(EditedFile file, Invocation invocation) throws IOException, InterruptedException {
        ReplayNotes.current().askedOperator();
        try (var _ = invocation.lendTerminal()) {
            return file.edited(editor).orElseThrow(() -> editorFailed(file));
        } catch (InterruptedException e) {
            file.kept().ifPresent(text -> invocation.note(whereItIs(text)));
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
            Hint hint = e.failure().next().plus("; ", whereItIs(file.keep()));
            throw e.describedAs(e.failure().withHint(hint));
        }
        if (!response.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "another client changed " + Quoting.shown(change.key().unsafeArray())
                            + " while you were editing it; nothing was written",
                    whereItIs(file.keep()));
        }
        journal.recorded(response, change.request());
    }

    private static String whereItIs(Path file) {
        return "your text is saved in " + file + "; edit the key again, and copy the text from that file";
    }

    private OperatorException editorFailed(EditedFile file) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the editor \"" + editor.command() + "\" failed; nothing was written",
                file.kept().map(KeyEdit::whereItIs).orElse("set EDITOR to another editor"));
    }

    /** Editors change bytes that are not text. */
    private static void requireText(Bytes key, Bytes value) {
        String text = value.word();
        if (!RawText.isUnicode(text) || text.chars().anyMatch(KeyEdit::isBinary)) {
            String name = Quoting.shown(key.unsafeArray());
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the value of " + name + " is not text, and an editor would damage it",
                    "to see the value, run get " + name + " --print-value-only");
        }
    }

    private static boolean isBinary(int character) {
        return Character.isISOControl(character) && "\n\r\t".indexOf(character) < 0;
    }

    private static String extension(String key) {
        Matcher extension = EXTENSION.matcher(key);
        return extension.find() ? extension.group() : "";
    }

    /** The syntax that a value must still have after {@code edit}. */
    enum ValueSyntax {
        JSON,
        YAML;

        /** Much text is valid YAML by chance, so without a file extension it takes several lines of the form {@code name: value}. */
        private static final Pattern YAML_FIELD = Pattern.compile("(?m)^ *+[\\w.-]++:( |$)");

        /** Empty for other text, and for a value that is already invalid, such as a template. An empty value is that of a new key. */
        static Optional<ValueSyntax> of(String key, String value) {
            String name = key.toLowerCase(Locale.ROOT);
            boolean yamlName = name.endsWith(".yaml") || name.endsWith(".yml");
            if (JsonValue.of(value).isPresent() || (value.isEmpty() && name.endsWith(".json"))) {
                return Optional.of(JSON);
            }
            boolean yaml =
                    yamlName || YAML_FIELD.matcher(value).results().limit(2).count() == 2;
            return yaml && YAML.fault(value).isEmpty() ? Optional.of(YAML) : Optional.empty();
        }

        /** Why {@code text} does not have this syntax. */
        Optional<String> fault(String text) {
            return switch (this) {
                case JSON -> JsonValue.fault(text);
                case YAML -> PlainYaml.syntaxError(text);
            };
        }
    }
}
