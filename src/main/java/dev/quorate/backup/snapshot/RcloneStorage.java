package dev.quorate.backup.snapshot;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.StateDirectory;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A directory of snapshots in S3 or other storage, reached by the rclone of this machine with its own configuration.
 *
 * @param remote as rclone names it: {@code REMOTE:PATH}
 * @param environment of the program; rclone gets the variables that name its configuration and its CA from it
 */
public record RcloneStorage(Host here, String remote, StateDirectory stateDirectory, Map<String, String> environment)
        implements SnapshotStorage {

    public static final String PREFIX = "rclone:";

    /** Only configured remotes: rclone's connection strings would put secrets into command lines. */
    private static final Pattern LOCATION = Pattern.compile(PREFIX + "(\\w[\\w.+@ -]*:\\P{Cntrl}*)");

    private static final Duration LIMIT = Duration.ofHours(2);
    /** For small requests, during which the backup agent saves no changes. */
    private static final String SILENCE = "--timeout=30s";

    private static final int NO_DIRECTORY = 3;
    private static final int NO_PROGRAM = 127;

    /** Their values are file names, so they may be on a command line. */
    private static final List<String> FILE_VARIABLES = List.of("RCLONE_CONFIG", "AWS_CA_BUNDLE");

    /**
     * The storage at {@code remote}, which a host may have named. A connection string could make rclone run a command on this machine.
     *
     * @throws OperatorException unless it has the form of a configured remote
     */
    public static RcloneStorage configured(
            Host here, String remote, StateDirectory stateDirectory, Map<String, String> environment) {
        if (remoteIn(PREFIX + remote).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the location does not specify an rclone remote",
                    "use the form rclone:REMOTE:PATH; 'rclone listremotes' lists the remotes");
        }
        return new RcloneStorage(here, remote, stateDirectory, environment);
    }

    /** The {@code REMOTE:PATH} in {@code rclone:REMOTE:PATH}; empty for any other word. */
    public static Optional<String> remoteIn(String word) {
        return Optional.of(LOCATION.matcher(word)).filter(Matcher::matches).map(parts -> parts.group(1));
    }

    @Override
    public String location(String name) {
        return PREFIX + path(name);
    }

    /** Matches manifests by size, because reading the end of each snapshot would take a request for each. */
    @Override
    public List<StoredSnapshot> snapshots() throws InterruptedException {
        List<StoredSnapshot> snapshots = new ArrayList<>();
        try (WorkDirectory manifests = WorkDirectory.in(stateDirectory)) {
            download(command("copy", "--max-depth=1", "--max-size=64k", "--include=*.json", remote, manifests.path()));
            for (StoredSnapshot file : files()) {
                if (StoredSnapshot.mayBeSnapshot(file.name(), file.size())) {
                    Optional<SnapshotManifest> manifest = manifest(
                                    manifests.path().resolve(file.manifestName()))
                            .filter(found -> found.size() == file.size());
                    snapshots.add(StoredSnapshot.of(file.file(), file.saved(), file.size(), manifest));
                }
            }
        }
        return snapshots.stream().filter(StoredSnapshot::isListed).toList();
    }

    private static Optional<SnapshotManifest> manifest(Path file) {
        return SnapshotFaults.reading(file, () -> SnapshotManifest.read(file));
    }

    /** All files, whether they are snapshots or not; none if the directory does not exist. */
    private List<StoredSnapshot> files() throws InterruptedException {
        CommandResult listing =
                attempt(command("lsjson", SILENCE, "--files-only", "--no-mimetype", "--use-server-modtime", remote));
        if (listing.status() == NO_DIRECTORY) {
            return List.of();
        }
        try {
            return new ObjectMapper()
                    .readTree(succeeded(listing).text())
                    .valueStream()
                    .map(file -> new StoredSnapshot(
                            Path.of(file.path("Name").asText()),
                            Instant.parse(file.path("ModTime").asText()),
                            file.path("Size").asLong(),
                            Optional.empty()))
                    .toList();
        } catch (JsonProcessingException | DateTimeException | InvalidPathException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read rclone's listing of " + remote, e);
        }
    }

    @Override
    public Optional<String> sha256(String name) throws InterruptedException {
        if (files().stream().noneMatch(file -> file.name().equals(name))) {
            return Optional.empty();
        }
        // The hashsum of older releases of rclone has neither SHA-256 nor --download.
        MessageDigest digest = Sha256.digest();
        var errors = new ByteArrayOutputStream();
        int status = here.stream(command("cat", path(name)), new CommandOutput() {
            @Override
            public void output(byte[] bytes) {
                digest.update(bytes);
            }

            @Override
            public void errors(byte[] bytes) {
                errors.writeBytes(bytes);
            }
        });
        if (status != 0) {
            throw failure(status, errors.toString(StandardCharsets.UTF_8));
        }
        return Optional.of(HexFormat.of().formatHex(digest.digest()));
    }

    @Override
    public Path fetch(String name, Path directory) throws InterruptedException {
        download(command("copyto", path(name), directory.resolve(name)))
                .values()
                .forEach(damage -> {
                    throw OperatorException.of(ExitCode.ERROR, location(name) + " " + damage, "use another snapshot");
                });
        return directory.resolve(name);
    }

    @Override
    public void store(Path file, String name) throws InterruptedException {
        upload(command -> command, "copyto", "--copy-links", file.toAbsolutePath(), path(name));
    }

    @Override
    public void storeEmpty(String name) throws InterruptedException {
        store(new byte[0], name);
    }

    @Override
    public void delete(String name) throws InterruptedException {
        rclone("deletefile", path(name));
    }

    /** rclone lists a file as if it were a directory with that one file. */
    @Override
    public boolean exists() throws InterruptedException {
        Set<String> names = names();
        return names.size() > 1
                || names.stream().anyMatch(name -> !remote.endsWith("/" + name) && !remote.endsWith(":" + name));
    }

    @Override
    public Set<String> names() throws InterruptedException {
        return files().stream().map(StoredSnapshot::name).collect(Collectors.toSet());
    }

    @Override
    public Fetched fetchAll(List<String> names, Path directory) throws InterruptedException {
        ShellCommand copy = command("copy", "--files-from-raw=-", "--no-traverse", "--transfers=16", remote, directory);
        Map<String, String> damaged = names.isEmpty() ? Map.of() : download(withNames(names, copy));
        if (!damaged.isEmpty()) {
            // A broken connection also ends a file early, so only a second failure counts.
            damaged = download(withNames(damaged.keySet(), copy));
        }
        return new Fetched(directory, damaged);
    }

    /** Returns the files that {@code copy} could not decrypt or unpack. Any other failure is thrown. */
    private Map<String, String> download(ShellCommand copy) throws InterruptedException {
        CommandResult result = attempt(copy);
        Map<String, String> damaged = result.succeeded() ? Map.of() : RcloneLog.damagedFiles(result.errorText());
        if (damaged.isEmpty()) {
            succeeded(result);
        }
        return damaged;
    }

    @Override
    public void delete(List<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            run(withNames(names, command("delete", SILENCE, "--files-from-raw=-", "--no-traverse", remote)));
        }
    }

    /**
     * rclone's crypt skips the names that it cannot decrypt, and says so only in its debug log. With a wrong password, the
     * directory itself is not found either, so the root of the remote is examined. A few names decrypt to nonsense by chance.
     */
    @Override
    public void requireDecryptable() throws InterruptedException {
        String root = root();
        if (!hasType("crypt")) {
            return;
        }
        CommandResult listing = attempt(withProgram(List.of("rclone", "-vv"), "lsf", SILENCE, root));
        long skipped = RcloneLog.undecryptableNames(listing.errorText());
        if (skipped > listing.text().lines().count()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot decrypt the file names of %s%s (the password of this crypt remote is probably wrong)"
                            .formatted(PREFIX, root),
                    "check password and password2 of the remote with 'rclone config'; to start a new backup"
                            + " with a new password, point the remote to an empty directory");
        }
    }

    private String root() {
        return remote.substring(0, remote.indexOf(':', 1) + 1);
    }

    private boolean hasType(String type) throws InterruptedException {
        return rclone("listremotes", "--long")
                .text()
                .lines()
                .anyMatch(line -> line.matches(Pattern.quote(root()) + "\\s+" + type + "\\b.*"));
    }

    /** A signed URL that expires. Only for S3: in other storage, the same command of rclone would make the file public. */
    public Optional<String> temporaryLink(String name) throws InterruptedException {
        if (!hasType("s3")) {
            return Optional.empty();
        }
        return Optional.of(rclone("link", SILENCE, "--expire=6h", path(name))
                        .text()
                        .strip())
                .filter(url -> url.matches("https?://[!#-\\[\\]-~]+"));
    }

    private static ShellCommand withNames(Collection<String> names, ShellCommand command) {
        return command.withInput(String.join("\n", names).getBytes(StandardCharsets.UTF_8));
    }

    /** Stores a small file, which never reaches the disk of this machine. Gives up soon if the storage is silent. */
    public void store(byte[] content, String name) throws InterruptedException {
        upload(
                command -> command.withInput(content),
                "rcat",
                SILENCE,
                "--streaming-upload-cutoff=" + (content.length + 1) + "B",
                path(name));
    }

    /** rclone would first try to create the bucket, which many keys may not do. It gets to do that only if the bucket is missing. */
    private void upload(UnaryOperator<ShellCommand> input, Object... arguments) throws InterruptedException {
        CommandResult result = attempt(
                input.apply(withProgram(List.of("RCLONE_S3_NO_CHECK_BUCKET=true", "rclone", "--quiet"), arguments)));
        boolean create = !result.succeeded() && RcloneLog.lacksBucket(result.errorText());
        succeeded(create ? attempt(input.apply(command(arguments))) : result);
    }

    private String path(String name) {
        return remote.endsWith("/") || remote.endsWith(":") ? remote + name : remote + "/" + name;
    }

    private CommandResult rclone(Object... arguments) throws InterruptedException {
        return run(command(arguments));
    }

    private ShellCommand command(Object... arguments) {
        return withProgram(List.of("rclone", "--quiet"), arguments);
    }

    private ShellCommand withProgram(List<String> program, Object... arguments) {
        List<String> variables = FILE_VARIABLES.stream()
                .filter(environment::containsKey)
                .map(name -> name + "=" + environment.get(name))
                .toList();
        Object[] words = Stream.of(
                        variables,
                        program,
                        List.of("--retries=1", "--low-level-retries=3", "--contimeout=10s"),
                        List.of(arguments))
                .flatMap(List::stream)
                .toArray();
        return ShellCommand.changes("env", words).within(LIMIT).called("use " + PREFIX + remote);
    }

    private CommandResult run(ShellCommand command) throws InterruptedException {
        return succeeded(attempt(command));
    }

    private CommandResult succeeded(CommandResult result) throws InterruptedException {
        if (result.succeeded()) {
            return result;
        }
        if (result.errorText().contains("directory not found")) {
            requireDecryptable();
        }
        throw failure(result.status(), result.errorText());
    }

    private OperatorException failure(int status, String errors) {
        String cause = RcloneLog.cause(errors);
        return OperatorException.of(
                ExitCode.ERROR,
                "cannot use %s%s: %s"
                        .formatted(PREFIX, remote, cause.isEmpty() ? "rclone exited with status " + status : cause),
                "check the storage and the remote's settings: rclone lsf " + ShellCommand.quote(remote));
    }

    private CommandResult attempt(ShellCommand command) throws InterruptedException {
        CommandResult result = here.run(command);
        if (result.status() == NO_PROGRAM) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "rclone is not installed on this machine",
                    "install rclone, then add the storage with 'rclone config'");
        }
        return result;
    }
}
