package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.salvage.Doubt;
import dev.quorate.format.salvage.SalvageLoss;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotNote;
import dev.quorate.format.snapshot.SnapshotOutline;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The full loss of a salvage as text. The snapshot carries it as its {@link SnapshotNote}, and a file next to it has it for the
 * operator. Release 1.0 wrote only that file.
 *
 * <p>The first line has the number of keys. A line that begins with {@code #} is a comment. Scripts read the other lines too, so their
 * beginnings must not change.
 */
public final class LossList {

    /** Follows the name of the snapshot. */
    public static final String SUFFIX = ".loss.txt";

    private static final String REVISIONS = "damaged revisions ";
    private static final String LOST_KEYS = "may be missing";
    private static final String LOST_CHANGES = "may be missing, out of date or deleted";
    private static final String OMITTED = "omitted";
    private static final Pattern KEYS = Pattern.compile("it has (\\d{1,9}) key");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?: to (\\d+)|( and later))?");

    private final SalvageLoss loss = new SalvageLoss(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    private LossList() {}

    /** Replaces {@code file}. */
    public static void write(SalvageReport report, Path file) {
        try {
            Files.deleteIfExists(file);
            try (Writer out = new BufferedWriter(Channels.newWriter(PrivateFiles.open(file), StandardCharsets.UTF_8))) {
                write(report, out);
            }
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    static void append(SalvageReport report, Path database) throws IOException {
        SnapshotNote.append(database, out -> write(report, out));
    }

    private static void write(SalvageReport report, Writer out) throws IOException {
        SalvageLoss loss = report.loss();
        out.write(report.headline() + "\n");
        for (String line : report.holes(Integer.MAX_VALUE)) {
            out.write("# " + line + "\n");
        }
        out.write("# " + SalvageReport.NO_CHECKSUMS + "\n");
        write(loss.lostKeys(), LOST_KEYS, out);
        write(loss.lostChanges(), LOST_CHANGES, out);
        for (String line : loss.others()) {
            out.write(line.replace('\n', ' ') + "\n");
        }
        for (Bytes key : loss.missing()) {
            out.write("missing\t" + Quoting.of(key.unsafeArray()) + "\n");
        }
        for (SalvageLoss.UncertainKey key : loss.uncertain()) {
            String state = key.revision() == 0 ? OMITTED : "revision " + key.revision();
            out.write(String.join(
                            "\t",
                            "uncertain",
                            Quoting.of(key.key().unsafeArray()),
                            state,
                            key.doubt().text()) + "\n");
        }
    }

    private static void write(List<SalvageLoss.Revisions> ranges, String effect, Writer out) throws IOException {
        if (!ranges.isEmpty()) {
            String all = ranges.stream().map(SalvageLoss.Revisions::text).collect(Collectors.joining(", "));
            out.write(REVISIONS + all + ": keys " + effect + "\n");
        }
    }

    /**
     * The loss of a snapshot; empty unless it is the inexact result of a salvage.
     *
     * @throws OperatorException if its list cannot be read
     */
    public static Optional<SalvageReport> of(SnapshotFile snapshot) {
        Optional<SnapshotNote> note = snapshot.note();
        if (note.isPresent()) {
            return Optional.of(of(note.get(), snapshot.shown()));
        }
        Path file = Path.of(snapshot.shown() + SUFFIX);
        return Files.isRegularFile(file) && hasNoRaftIndex(snapshot)
                ? Optional.of(read(file, () -> Files.newInputStream(file)))
                : Optional.empty();
    }

    /** A snapshot of a cluster has one, and may have replaced the file that the list was written for. */
    private static boolean hasNoRaftIndex(SnapshotFile snapshot) {
        SnapshotOutline outline = SnapshotFaults.reading(
                snapshot.shown(), () -> SnapshotOutline.of(snapshot.shown(), Files.newByteChannel(snapshot.path())));
        return outline.summary().cluster().consistentIndex() == 0;
    }

    public static SalvageReport of(SnapshotNote note, Path shown) {
        return read(shown, note::open);
    }

    private static SalvageReport read(Path shown, SnapshotFaults.Reading<InputStream> content) {
        return SnapshotFaults.reading(shown, () -> {
            try (var lines = new BufferedReader(new InputStreamReader(content.read(), StandardCharsets.UTF_8))) {
                return new LossList().read(lines);
            } catch (IllegalArgumentException
                    | IndexOutOfBoundsException
                    | NoSuchElementException
                    | ZipException
                    | EOFException e) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the list of what a salvage has lost is damaged in " + shown,
                        "salvage the damaged database again",
                        e);
            }
        });
    }

    private SalvageReport read(BufferedReader lines) throws IOException {
        String headline = Objects.requireNonNullElse(lines.readLine(), "");
        int keys = Integer.parseInt(
                KEYS.matcher(headline).results().findFirst().orElseThrow().group(1));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            add(line);
        }
        return new SalvageReport(loss, keys);
    }

    private void add(String line) {
        String[] fields = line.split("\t", -1);
        if (fields[0].equals("missing")) {
            loss.missing().add(Bytes.of(Quoting.unquoted(fields[1])));
        } else if (fields[0].equals("uncertain")) {
            long revision = fields[2].equals(OMITTED) ? 0 : Long.parseLong(fields[2].substring("revision ".length()));
            Doubt doubt = Stream.of(Doubt.values())
                    .filter(each -> each.text().equals(fields[3]))
                    .findFirst()
                    .orElseThrow();
            loss.uncertain().add(new SalvageLoss.UncertainKey(Bytes.of(Quoting.unquoted(fields[1])), revision, doubt));
        } else if (line.startsWith(REVISIONS)) {
            RANGE.matcher(line)
                    .results()
                    .map(LossList::range)
                    .forEach((line.endsWith(LOST_CHANGES) ? loss.lostChanges() : loss.lostKeys())::add);
        } else if (!line.isBlank() && !line.startsWith("#")) {
            loss.others().add(Quoting.shown(RawText.bytes(line)));
        }
    }

    private static SalvageLoss.Revisions range(MatchResult range) {
        String last = Objects.requireNonNullElse(range.group(2), range.group(1));
        return new SalvageLoss.Revisions(
                Long.parseLong(range.group(1)),
                range.group(3) != null ? SalvageLoss.Revisions.OPEN : Long.parseLong(last));
    }
}
