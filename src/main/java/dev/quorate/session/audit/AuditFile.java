package dev.quorate.session.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandParser;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads an audit log line by line, beginning with its rotated files. Its methods throw {@link OperatorException} if the file cannot be read. */
public record AuditFile(Path path) {

    /** In bytes. A longer line is damaged, and the rest of it is not kept in memory. */
    private static final int MAX_LINE_LENGTH = 16 << 20;

    /**
     * Passes the entries to {@code reader} in the order in which they ended. Returns the number of damaged lines.
     *
     * @param parser reduces the commands that an earlier release has recorded to what is harmless
     */
    public long read(CommandParser parser, Consumer<AuditEntry> reader) {
        ObjectMapper json = new ObjectMapper();
        AtomicLong damaged = new AtomicLong();
        lines(
                _ -> {},
                line -> parse(json, line, entry -> harmless(entry, parser))
                        .ifPresentOrElse(reader, damaged::incrementAndGet));
        return damaged.get();
    }

    private static AuditEntry harmless(AuditEntry entry, CommandParser parser) {
        AuditEvent event = entry.event();
        String text = switch (event.kind()) {
            case READ, START, CHANGE -> parser.harmless(event.text());
            case HOST -> HarmlessText.knowing(AuditEvent.paths(event.text())).of(event.text());
            case ASSESSMENT, PLAN, STEP, DONE -> HarmlessText.OF_NAMES.of(event.text());
        };
        return entry.with(event.harmless(text, entry.cluster()));
    }

    /**
     * The entries in the last {@code bytes} of the newest file, in the order in which they ended; none if it cannot be read. They are for
     * the operator alone, because recent failures have their whole errors.
     */
    public List<AuditEntry> last(int bytes) {
        List<AuditEntry> whole = last(new RecentFailures(path).file(), bytes);
        return last(path, bytes).stream()
                .map(entry -> whole.stream()
                        .filter(failure -> failure.with(entry.event()).equals(entry)
                                && failure.event().kind() == entry.event().kind()
                                && failure.event().text().equals(entry.event().text()))
                        .findFirst()
                        .orElse(entry))
                .toList();
    }

    private static List<AuditEntry> last(Path path, int bytes) {
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(log.length(), bytes)];
            log.seek(log.length() - end.length);
            log.readFully(end);
            ObjectMapper json = new ObjectMapper();
            return new String(end, StandardCharsets.ISO_8859_1)
                    .lines()
                    .flatMap(line -> parse(json, line, UnaryOperator.identity()).stream())
                    .toList();
        } catch (IOException _) {
            return List.of(); // a console without a home has no log
        }
    }

    /**
     * Checks the hash chain.
     *
     * @param noted a hash that the log must contain
     */
    public ChainReport verify(Optional<String> noted) {
        if (RotatedFiles.isOne(path)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    path + " is only one part of an audit log",
                    "omit the number at the end to check all parts");
        }
        // The head is read first, as another console may append entries during the check.
        ChainCheck check = new ChainCheck(head(), noted);
        lines(check::nextFile, line -> check.next(ChainedLine.parse(line)));
        return check.report();
    }

    private ChainHead head() {
        Path head = ChainHead.fileOf(path);
        if (!Files.isRegularFile(head)) {
            return ChainHead.NONE;
        }
        try (RandomAccessFile file = new RandomAccessFile(head.toFile(), "r")) {
            return ChainHead.read(file);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** @param files receives each file before its lines, if there are several */
    private void lines(Consumer<Path> files, Consumer<String> reader) {
        try {
            boolean done = false;
            while (!done) {
                done = linesUnlessRotated(files, reader);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Reads nothing if the log is rotated while it is being opened. Once it is open, a rotation does not matter. */
    private boolean linesUnlessRotated(Consumer<Path> files, Consumer<String> reader) throws IOException {
        List<Path> rotated = new RotatedFiles(path).list();
        Optional<InputStream> opened = open();
        try (InputStream newest = opened.orElseGet(InputStream::nullInputStream)) {
            if (!rotated.equals(new RotatedFiles(path).list())) {
                return false;
            }
            if (opened.isEmpty() && rotated.isEmpty()) {
                throw OperatorException.of(
                        ExitCode.IO,
                        "no audit log found at " + path,
                        "the log is created by the first change; to read another log, specify --file");
            }
            for (Path file : rotated) {
                files.accept(file);
                try (InputStream in = new FileInputStream(file.toFile())) {
                    linesOf(in, reader);
                }
            }
            if (!rotated.isEmpty()) {
                files.accept(path);
            }
            linesOf(newest, reader);
            return true;
        }
    }

    private Optional<InputStream> open() throws IOException {
        try {
            return Files.isRegularFile(path) ? Optional.of(Files.newInputStream(path)) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static void linesOf(InputStream in, Consumer<String> reader) throws IOException {
        StringBuilder line = new StringBuilder();
        byte[] buffer = new byte[1 << 16];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            split(buffer, count, line, reader);
        }
        if (!line.isEmpty()) {
            reader.accept(line.toString());
        }
    }

    private static void split(byte[] bytes, int count, StringBuilder line, Consumer<String> reader) {
        if (Thread.currentThread().isInterrupted()) {
            throw new Interruption();
        }
        for (int index = 0; index < count; index++) {
            if (bytes[index] == '\n') {
                reader.accept(line.toString());
                line.setLength(0);
            } else if (line.length() < MAX_LINE_LENGTH) {
                line.append((char) (bytes[index] & 0xff));
            }
        }
    }

    private static Optional<AuditEntry> parse(ObjectMapper json, String line, UnaryOperator<AuditEntry> ifEarlier) {
        try {
            JsonNode fields = json.readTree(line.getBytes(StandardCharsets.ISO_8859_1));
            var entry = new AuditEntry(
                    OffsetDateTime.parse(fields.path("time").asText()).toInstant(),
                    fields.path("user").asText(),
                    fields.path("cluster").asText(),
                    event(fields),
                    fields.path("status").asInt(),
                    Duration.ofMillis(fields.path("milliseconds").asLong()));
            return Optional.of(fields.has(ChainedLine.FORMAT) ? entry : ifEarlier.apply(entry));
        } catch (IOException | DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Entries of earlier versions have no kind; they recorded only changes. */
    private static AuditEvent event(JsonNode fields) {
        String kind = fields.path("kind").asText(fields.has("host") ? "host" : "change");
        return new AuditEvent(
                AuditEvent.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
                fields.path("plan").asText(),
                fields.path("host").asText(),
                fields.path("line").asText(),
                fields.path("notes").valueStream().map(JsonNode::asText).toList());
    }

    private static OperatorException unreadable(IOException e) {
        return OperatorException.of(
                ExitCode.IO, "cannot read the audit log: " + e.getMessage(), "check the file's owner and mode", e);
    }

    /** Checks the lines of an audit log in order. One bad line does not make the lines after it bad. */
    private static final class ChainCheck {

        private static final int MAXIMUM_PROBLEMS = 10;

        /** Hashes that have not been seen yet, each with the problem to report if it never is. */
        private final Map<String, String> expected = new LinkedHashMap<>();

        private final List<String> problems = new ArrayList<>();
        private String previous = "";
        private String ofFile = "";
        private long number;
        private long entries;
        private long older;

        ChainCheck(ChainHead head, Optional<String> noted) {
            if (!head.hash().isEmpty()) {
                expected.put(head.hash(), "entries were removed from the end");
            }
            noted.ifPresent(hash -> expected.put(hash, "no entry has the hash " + hash));
        }

        /** The following lines are those of {@code file}. */
        void nextFile(Path file) {
            ofFile = " of " + file.getFileName();
            number = 0;
        }

        void next(ChainedLine line) {
            number++;
            if (!line.hash().isEmpty()) {
                entries++;
                require(line.follows(previous), "was changed, or entries before it were removed");
            } else if (entries == 0 && isOfEarlierVersion(line.body())) {
                older++;
            } else {
                require(false, "has no hash: it is incomplete or was added by another program");
            }
            previous = line.hash();
            expected.remove(previous);
        }

        private static boolean isOfEarlierVersion(String line) {
            return line.startsWith("{\"time\":") && !line.contains("\"kind\":");
        }

        private void require(boolean intact, String problem) {
            if (!intact && problems.size() < MAXIMUM_PROBLEMS) {
                problems.add("line " + number + ofFile + " " + problem);
            }
        }

        ChainReport report() {
            return new ChainReport(
                    entries,
                    older,
                    previous,
                    Stream.concat(problems.stream(), expected.values().stream()).toList());
        }
    }
}
