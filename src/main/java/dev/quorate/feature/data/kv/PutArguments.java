package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.base.environment.NamedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueFile;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The arguments and flags of {@code put}. */
final class PutArguments {

    private static final Argument<String> KEY = Argument.required("key", ValueTypes.KEY, "the key to write");
    private static final Argument<Optional<String>> VALUE = Argument.optional(
            "value",
            ValueTypes.DATA.completing(CompletionKind.VALUE),
            "the value, or @./FILE (default: read from standard input)");
    private static final Flag<Optional<String>> FILE =
            Flag.optional("from-file", ValueTypes.FILE, "read the value from this file");
    private static final Flag<Long> LEASE =
            Flag.value("lease", ValueTypes.LEASE, 0L, "lease ID (hexadecimal) to attach to the key");
    private static final Flag<Long> TTL = Flag.value(
            "ttl",
            ValueTypes.INT64_SECONDS,
            0L,
            "time to live, in seconds or as a duration such as 10m: grants a lease for the key");
    private static final Flag<Boolean> PREVIOUS = Flag.bool("prev-kv", "return the previous key-value pair");
    private static final Flag<Boolean> IGNORE_VALUE = Flag.bool("ignore-value", "keep the key's current value");
    private static final Flag<Boolean> IGNORE_LEASE = Flag.bool("ignore-lease", "keep the key's current lease");

    /** Maximum size of a value from standard input, in bytes. It is more than etcd accepts, and fits into memory. */
    private static final int LARGEST_VALUE = 128 << 20;

    private static final Pattern UNQUOTED_OBJECT = Pattern.compile("\\{[\\w.-]++:[^\"\\s][^\"]*}");

    private PutArguments() {}

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("put", "Puts a key into the store")
                .sends("KV.Put")
                .details("""
                        In the console and in scripts, @ followed by a path stores the contents of that file. The path must begin with ./, ../, ~/ or /, and must not be in quotes. From a shell, use --from-file to store a file. Any other value is stored as typed, even if it begins with @. Pressing Tab after the key completes its current value.
                        """)
                .example("put /app/limit 100")
                .example("put /app/config @./config.json")
                .example("put /app/session ann --ttl 60")
                .arguments(KEY, VALUE)
                .flags(FILE, LEASE, TTL, PREVIOUS, IGNORE_VALUE, IGNORE_LEASE)
                .inScripts(PutArguments::refuseLostQuotes)
                .readsInput();
    }

    /** @param input supplies the value if {@code values} has none */
    static PutRequest request(Values values, Supplier<Bytes> input) {
        Contradiction.refuseBoth(values.given(TTL), "--ttl", values.given(LEASE), "--lease");
        Contradiction.refuseBoth(values.given(TTL), "--ttl", values.get(IGNORE_LEASE), "--ignore-lease");
        refuseLostQuotes(values);
        return new PutRequest(
                Bytes.of(values.get(KEY)),
                value(values, input),
                values.get(LEASE),
                values.get(PREVIOUS),
                values.get(IGNORE_VALUE),
                values.get(IGNORE_LEASE));
    }

    /** The value of {@code --ttl} in seconds, if it is given. */
    static Optional<Long> timeToLive(Values values) {
        return values.given(TTL) ? Optional.of(values.get(TTL)) : Optional.empty();
    }

    private static Bytes value(Values values, Supplier<Bytes> input) {
        Optional<String> word = values.get(VALUE);
        Contradiction.refuseBoth(values.given(FILE), "--from-file", word.isPresent(), "a value");
        Contradiction.refuseBoth(values.given(FILE), "--from-file", values.get(IGNORE_VALUE), "--ignore-value");
        if (values.get(IGNORE_VALUE)) {
            if (word.isPresent()) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "--ignore-value keeps the current value, but a value was specified: \"" + word.get() + "\"",
                        "omit either the value or the flag");
            }
            return Bytes.EMPTY;
        }
        return file(values)
                .map(ValueFile::read)
                .map(Bytes::wrap)
                .or(() -> word.map(Bytes::of))
                .orElseGet(() -> notEmpty(input.get()));
    }

    private static Optional<Path> file(Values values) {
        return values.get(FILE)
                .map(Path::of)
                .or(() -> values.get(VALUE).flatMap(word -> ValueFile.named(word, values)));
    }

    /** A note for a value that is stored as it is, though it looks as if JSON, a file or a secret was meant. */
    static Optional<String> remark(Invocation invocation) {
        if (shellMayHaveRemovedQuotes(invocation)) {
            return Optional.of(
                    "warning: the double quotes were removed, so the stored value is not valid JSON; to keep them,"
                            + " put the whole value in single quotes: put KEY '{\"name\":1}'");
        }
        if (invocation.endsWithBareWord()
                && invocation.get(VALUE).filter(Secrecy::isReference).isPresent()) {
            return Optional.of("the text was stored literally, because only passwords and tokens can be references; to"
                    + " store a secret value, specify --from-file");
        }
        return invocation
                .get(VALUE)
                .filter(word -> word.startsWith("@") && file(invocation).isEmpty())
                .map(word -> word.substring(1))
                .filter(name -> NamedFile.isRegular(name))
                .map(name -> "the text was stored literally; to store the contents of the file, specify --from-file "
                        + Quoting.of(name));
    }

    /** JSON that is typed without single quotes around it would lose its double quotes, and no longer be JSON. */
    private static void refuseLostQuotes(Values values) {
        Optional<String> json =
                values.lastWordAsTyped().filter(typed -> JsonValue.of(typed).isPresent());
        if (json.isPresent()
                && values.get(VALUE).filter(value -> !value.equals(json.get())).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the value is JSON, but would be stored without its double quotes",
                    "put the whole value in single quotes: put KEY '{\"name\":1}'");
        }
    }

    /** A shell has removed the quotes before Quorate sees them, so only the form of the value can suggest it. */
    private static boolean shellMayHaveRemovedQuotes(Invocation invocation) {
        return invocation.lastWordAsTyped().isEmpty()
                && invocation.interactive()
                && invocation
                        .get(VALUE)
                        .filter(UNQUOTED_OBJECT.asMatchPredicate())
                        .isPresent();
    }

    /** Reads the value from standard input. A person is told so, because the command seems to hang otherwise. */
    static Bytes input(Invocation invocation) {
        if (invocation.interactive() && invocation.document().isEmpty()) {
            invocation.note("Type the value, then press Ctrl-D on an empty line. To cancel, press Ctrl-C.");
        }
        Bytes value = all(invocation.input());
        if (invocation.interactive() && invocation.document().isEmpty()) {
            ReplayNotes.current().addWords(List.of("--", value.word()));
        }
        return value;
    }

    private static Bytes notEmpty(Bytes value) {
        if (value.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "no value was specified, and standard input is empty",
                    "run put KEY VALUE, or put KEY \"\" to store an empty value");
        }
        return value;
    }

    /** Reads {@code input} to its end. */
    static Bytes all(InputStream input) {
        try {
            byte[] value = input.readNBytes(LARGEST_VALUE + 1);
            if (value.length > LARGEST_VALUE) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the value on standard input is larger than " + (LARGEST_VALUE >> 20) + " MiB",
                        "etcd accepts requests of up to 1.5 MiB, unless --max-request-bytes sets a higher limit");
            }
            return Bytes.wrap(value);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the value from standard input", e);
        }
    }
}
