package dev.quorate.cluster.shared;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one host has of the {@link SharedRecord}. Reading and writing take one command each.
 *
 * @param changed the member's files that have changed since the last recorded change, with the times by the host's clock
 * @param removal the last version of the cluster that was last removed from this host
 * @param failure why the host could not be read
 */
public record HostRecord(
        Node node,
        State state,
        Optional<SharedRecord> record,
        Map<String, Instant> changed,
        Optional<SharedRecord> removal,
        Optional<Failure> failure) {

    private static final ShellScript READ = ShellScript.file("shared-record", "read the shared record");
    private static final ShellScript WRITE = new ShellScript("write the shared record", READ.text());
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Pattern CHANGED = Pattern.compile("(?m)^changed (\\d{1,10}) (/\\P{C}*)$");

    private static final String FILE_NAME = "shared";
    private static final String REMOVED = "removed ";

    public enum State {
        PRESENT,
        MISSING,
        /** Or it contains what a record must not contain. */
        DAMAGED,
        /** In a format, or with a setting, of a later release. */
        NEWER,
        UNREADABLE,
        /** The host does not answer, or its volume is not to be mounted. */
        NOT_REACHED
    }

    /** What a host has done with a new version. */
    public enum Answer {
        WRITTEN,
        SKIPPED,
        /** It has a version that the new one does not follow. */
        OTHER
    }

    public Path file() {
        return file(node);
    }

    private static Path file(Node node) {
        return RecordCopies.directory(node).resolve(FILE_NAME);
    }

    /** What {@link #read} will ask for, before more is known of a member than its systemd {@code service}. */
    public static String textOn(Host host, String service) throws InterruptedException {
        return host.output(reading(RecordCopies.directory(host.root(), service).resolve(FILE_NAME)));
    }

    private static ShellCommand reading(Path file) {
        return READ.reads("read", file, SharedRecordText.MAX_BYTES + 1).within(LIMIT);
    }

    /** @param parser returns nothing for a text that cannot be used */
    static HostRecord read(Node node, Function<String, Optional<SharedRecord>> parser) throws InterruptedException {
        String output;
        try {
            output = node.output(reading(file(node)));
        } catch (OperatorException e) {
            Tolerated.failure("read the shared record on " + node.name(), e);
            boolean absent = e.failure().exitCode() == ExitCode.BAD_CONNECTION
                    || e.failure().refusal().sparesVolume();
            return without(node, absent ? State.NOT_REACHED : State.UNREADABLE, Optional.of(e.failure()));
        }
        String[] parts = output.split("(?m)^record\n", 2);
        Optional<SharedRecord> removal = SharedRecordText.parse(SharedFiles.lines(parts[0].lines()
                .filter(line -> line.startsWith(REMOVED))
                .map(line -> line.substring(REMOVED.length()))));
        if (parts.length < 2) {
            return new HostRecord(node, State.MISSING, Optional.empty(), Map.of(), removal, Optional.empty());
        }
        Optional<SharedRecord> record = parser.apply(parts[1]);
        if (record.isEmpty()) {
            return without(node, SharedRecordText.isNewer(parts[1]) ? State.NEWER : State.DAMAGED, Optional.empty());
        }
        Map<String, Instant> changed = new TreeMap<>();
        CHANGED.matcher(parts[0])
                .results()
                .forEach(line -> changed.put(line.group(2), Instant.ofEpochSecond(Long.parseLong(line.group(1)))));
        return new HostRecord(node, State.PRESENT, record, changed, removal, Optional.empty());
    }

    private static HostRecord without(Node node, State state, Optional<Failure> failure) {
        return new HostRecord(node, state, Optional.empty(), Map.of(), Optional.empty(), failure);
    }

    /**
     * @param create false if only a record that the host still has is to be replaced
     * @param watch whether the member's files are now as they should stay, so that a later change of them is noticed
     * @throws OperatorException if the host fails
     */
    public Answer write(SharedRecord next, boolean create, boolean watch) throws InterruptedException {
        if (state == State.NEWER) {
            return Answer.SKIPPED;
        }
        String ifPresent = state == State.DAMAGED ? "force" : "create";
        Stream<Object> watched = watch ? Stream.concat(definition(), certificates()) : Stream.empty();
        Object[] arguments = Stream.concat(
                        Stream.of("write", file(), create ? ifPresent : "replace"), watched.distinct())
                .toArray();
        byte[] text = SharedRecordText.of(next).getBytes(StandardCharsets.UTF_8);
        String output = node.output(
                        WRITE.changes(arguments).withInput(text).renewing().within(LIMIT))
                .strip();
        return switch (output.substring(output.lastIndexOf('\n') + 1)) {
            case "written" -> Answer.WRITTEN;
            case "other" -> Answer.OTHER;
            default -> Answer.SKIPPED;
        };
    }

    /** Tells other machines that the cluster was removed. Copies of the clusters that were here before it still learn of their removal too. */
    public void writeRemoval(SharedRecord last) throws InterruptedException {
        String text = SharedRecordText.of(last.replacing(removal.stream().toList()));
        node.output(WRITE.changes("end", file())
                .withInput(text.getBytes(StandardCharsets.UTF_8))
                .within(LIMIT));
    }

    /** The cluster record is among them because every release rewrites it when the members change. */
    private Stream<Path> definition() {
        return Stream.of(
                        node.configuration().file(),
                        node.definition().file(),
                        node.program().etcd(),
                        RecordCopies.file(node))
                .filter(Path::isAbsolute);
    }

    private Stream<Path> certificates() {
        return Stream.of(
                        Setting.CERT_FILE,
                        Setting.TRUSTED_CA_FILE,
                        Setting.PEER_CERT_FILE,
                        Setting.PEER_TRUSTED_CA_FILE)
                .flatMap(setting -> node.settings().path(setting).stream())
                .filter(Path::isAbsolute);
    }

    /** Whether something that the cluster file describes has changed without a record. */
    boolean isRedefined() {
        return !certificates().map(Path::toString).toList().containsAll(changed.keySet());
    }
}
