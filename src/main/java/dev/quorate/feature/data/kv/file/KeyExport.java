package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kv export}: writes the keys of a prefix as a key file. */
record KeyExport(Connections connections) {

    private static final Argument<String> PREFIX =
            Argument.required("prefix", ValueTypes.KEY, "the prefix of the keys; \"\" for all keys");
    private static final Argument<Optional<String>> FILE =
            Argument.optional("file", ValueTypes.FILE, "the file to write (default: standard output)");

    private static final Pattern OTHER_FORMAT =
            Pattern.compile("\\.(csv|tsv|jsonl|ndjson|md|xml|toml|ini|properties|env|xlsx?|gz|zip)$");

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("kv export", "Writes the keys with a prefix to a JSON or YAML file")
                .details("""
                        The extension of the file selects the format. Otherwise it is YAML, or JSON with -w json. All keys \
                        are read at one revision. Binary keys and values are written in Base64. A key with a lease gets the ID of that lease. \
                        To load the file, use kv import.
                        """)
                .example("kv export /app/ app.yaml")
                .example("kv export /app/ -w json")
                .arguments(PREFIX, FILE);
    }

    void run(Invocation invocation) {
        Optional<String> file = invocation.get(FILE).filter(name -> !name.equals("-"));
        file.ifPresent(name -> refuseOtherFormat(name, invocation));
        var writer = new KeyFileWriter(file.flatMap(KeyFileFormat::ofName).orElseGet(() -> format(invocation)));
        Bytes prefix = Bytes.of(invocation.get(PREFIX));
        try {
            Optional<Path> target =
                    file.isPresent() ? Optional.of(target(invocation, Path.of(file.get()))) : Optional.empty();
            try (RangePages keys = connections.client().keys().pages(RangeRequest.of(KeyRange.prefix(prefix)))) {
                if (keys.count() == 0) {
                    throw OperatorException.of(
                            ExitCode.MISSING,
                            "nothing was exported: no key has the prefix " + KeyFileReader.shown(prefix),
                            "run tree to see the existing prefixes");
                }
                if (target.isEmpty()) {
                    writer.write(keys.keyValues(), invocation.output());
                } else if (invocation.dryRun()) {
                    invocation.note("would export " + keys(keys.count()) + " to " + file.orElseThrow());
                } else {
                    save(writer, keys, target.get());
                    invocation.note("exported " + keys(writer.written()) + " to " + file.orElseThrow());
                }
            }
        } catch (IOException e) {
            throw KeyFileCommands.failed("cannot write " + file.orElse("to standard output"), e);
        }
        if (writer.leased() > 0) {
            invocation.note(keys(writer.leased())
                    + " with a lease can be imported only while that lease exists, or with --permanent");
        }
    }

    /** Other programs would trust the extension. */
    private static void refuseOtherFormat(String file, Invocation invocation) {
        Matcher extension = OTHER_FORMAT.matcher(file.toLowerCase(Locale.ROOT));
        if (!extension.find()) {
            return;
        }
        String format = extension.group(1);
        throw OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "nothing was exported: kv export writes JSON or YAML, but the file name ends in ." + format,
                Set.of("csv", "jsonl", "md").contains(format)
                        ? "use a name that ends in .json or .yaml, or run: get %s --prefix -w %s > %s"
                                .formatted(Quoting.of(invocation.get(PREFIX)), format, Quoting.of(file))
                        : "use a name that ends in .json or .yaml");
    }

    private static KeyFileFormat format(Invocation invocation) {
        return switch (invocation.format()) {
            case JSON -> KeyFileFormat.JSON;
            case YAML, AUTO, SIMPLE -> KeyFileFormat.YAML;
            case TABLE, FIELDS, CSV, MD, JSONL, PROMETHEUS, PROTOBUF ->
                throw OperatorException.of(
                        ExitCode.BAD_FEATURE, "kv export writes only JSON and YAML", "use -w json or -w yaml");
        };
    }

    /** The file to replace. If {@code file} is a symbolic link, the link is kept. */
    private static Path target(Invocation invocation, Path file) throws IOException {
        if (!Files.exists(file)) {
            return file;
        }
        if (!Files.isRegularFile(file)) {
            throw OperatorException.of(
                    ExitCode.IO,
                    file + " is not a regular file",
                    "specify a file name, or omit it to write to standard output");
        }
        new Confirmation(invocation).of(new Risk.Disruption(file + " already exists and will be replaced"));
        return file.toRealPath();
    }

    private static void save(KeyFileWriter writer, RangePages keys, Path file) throws IOException {
        AtomicFile.replace(file, draft -> {
            try (OutputStream out = Channels.newOutputStream(PrivateFiles.open(draft))) {
                writer.write(keys.keyValues(), out);
            }
            if (Files.exists(file)) {
                Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
            }
        });
    }

    private static String keys(long count) {
        return count == 1 ? "1 key" : String.format(Locale.ROOT, "%,d keys", count);
    }
}
