package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.SummedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a host over SSH. Uses only commands that every Linux has, one command per operation. */
record SshFiles(SshHost host) implements HostFiles {

    static final Duration MAX_TRANSFER_TIME = Duration.ofHours(2);

    private static final String RENAME =
            "if [ -e \"$2\" ] || [ -L \"$2\" ]; then echo \"$2 already exists\" >&2; exit 1; fi; mv -T -- \"$1\""
                    + " \"$2\"";
    private static final List<String> STATS = List.of("LC_ALL=C", "stat", "-c", "%F|%s|%a|%U|%G|%n", "--");
    private static final String ACCESS = "[ -z \"$3\" ] || chown -h -- \"$3\" \"$1\" || exit; chmod -- \"$2\" \"$1\"";

    private static final ShellScript LIST = ShellScript.file("list-directory", "list a directory");
    private static final ShellScript CHECKSUM = ShellScript.file("checksums", "compute checksums");
    private static final ShellScript SUMMED = ShellScript.file("summed-files", "compute checksums");
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    static final ShellScript MAKE = ShellScript.file("make-directories", "create directories");

    /** Prints the metadata on the first line, then the content. */
    private static final String PRESENT = "LC_ALL=C stat -c '%F|%s|%a|%U|%G|%n' -- \"$1\" && cat -- \"$1\"";

    @Override
    public Optional<FileFacts> stat(Path path) throws InterruptedException {
        return Optional.ofNullable(stats(List.of(path)).get(path));
    }

    @Override
    public Map<Path, FileFacts> stats(Collection<Path> paths) throws InterruptedException {
        if (paths.isEmpty()) {
            return Map.of();
        }
        CommandResult result = host.run(ShellCommand.reads(
                "env", Stream.concat(STATS.stream(), paths.stream()).toArray()));
        if (!result.succeeded() && !isAbsence(result)) {
            succeeded("inspect", paths.iterator().next(), result);
        }
        Map<Path, FileFacts> found = new LinkedHashMap<>();
        result.text().lines().forEach(line -> {
            String[] parts = line.split("\\|", 6);
            found.put(Path.of(parts[5]), facts(parts));
        });
        return found;
    }

    private static FileFacts facts(String[] parts) {
        FileAccess.Owner owner = new FileAccess.Owner(parts[3], parts[4]);
        return new FileFacts(kind(parts[0]), Long.parseLong(parts[1]), Integer.parseInt(parts[2], 8), owner);
    }

    /** A command that was killed has failed without a message, and shows nothing about the file. */
    private static boolean isAbsence(CommandResult failed) {
        return !failed.errorText().isBlank()
                && failed.errorText()
                        .lines()
                        .allMatch(
                                line -> line.contains("No such file or directory") || line.contains("Not a directory"));
    }

    private static FileFacts.Kind kind(String words) {
        return switch (words) {
            case "regular file", "regular empty file" -> FileFacts.Kind.FILE;
            case "directory" -> FileFacts.Kind.DIRECTORY;
            case "symbolic link" -> FileFacts.Kind.LINK;
            default -> FileFacts.Kind.OTHER;
        };
    }

    @Override
    public byte[] read(Path path) throws InterruptedException {
        return succeeded("read", path, host.run(ShellCommand.reads("cat", "--", path)))
                .output();
    }

    @Override
    public Optional<PresentFile> present(Path path) throws InterruptedException {
        CommandResult result = host.run(new ShellScript("read " + path, PRESENT).reads(path));
        if (!result.succeeded() && isAbsence(result)) {
            return Optional.empty();
        }
        byte[] output = succeeded("read", path, result).output();
        int line = 0;
        while (output[line] != '\n') {
            line++;
        }
        String[] parts = new String(output, 0, line, StandardCharsets.UTF_8).split("\\|", 6);
        return Optional.of(new PresentFile(facts(parts), Arrays.copyOfRange(output, line + 1, output.length)));
    }

    @Override
    public String sha256(Path path) throws InterruptedException {
        CommandResult result = host.run(CHECKSUM.reads(path).within(MAX_TRANSFER_TIME));
        return sum(path, lines(path, result, 1).getFirst().split(" ", 2)[0]);
    }

    @Override
    public Map<Path, SummedFile> summed(Collection<Path> paths) throws InterruptedException {
        if (paths.isEmpty()) {
            return Map.of();
        }
        CommandResult result = host.run(SUMMED.reads(paths.toArray()).within(MAX_TRANSFER_TIME));
        Iterator<String> lines =
                lines(paths.iterator().next(), result, paths.size()).iterator();
        Map<Path, SummedFile> found = new LinkedHashMap<>();
        for (Path path : paths) {
            String line = lines.next();
            if (!line.equals("absent")) {
                String[] parts = line.split("\\|", 6);
                if (parts.length < 6) {
                    throw noSum(path);
                }
                FileFacts facts = facts(parts);
                found.put(
                        path,
                        new SummedFile(facts, facts.isFile() ? Optional.of(sum(path, parts[5])) : Optional.empty()));
            }
        }
        return found;
    }

    private List<String> lines(Path path, CommandResult result, int count) {
        List<String> lines = succeeded("read", path, result).text().lines().toList();
        if (lines.size() != count) {
            throw noSum(path);
        }
        return lines;
    }

    private String sum(Path path, String word) {
        if (!SHA_256.matcher(word).matches()) {
            throw noSum(path);
        }
        return word;
    }

    private OperatorException noSum(Path path) {
        return OperatorException.of(
                ExitCode.ERROR,
                "%s did not report the SHA-256 of %s".formatted(host.name(), path),
                "check that sha256sum works on that host");
    }

    @Override
    public List<String> list(Path directory) throws InterruptedException {
        CommandResult result = host.run(LIST.reads(directory).called("list " + directory));
        String names = succeeded("list", directory, result).text();
        return Stream.of(names.split("\0"))
                .filter(path -> !path.isEmpty())
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .sorted()
                .toList();
    }

    @Override
    public void write(Path path, byte[] content, FileAccess access) throws InterruptedException {
        writeAll(List.of(new NewFile(path, content, access)));
    }

    @Override
    public void writePrivate(Path path, byte[] content) throws InterruptedException {
        new SshFileWriter(host).writePrivate(path, content);
    }

    @Override
    public void writeAll(List<NewFile> files) throws InterruptedException {
        if (!files.isEmpty()) {
            new SshFileWriter(host).write(files);
        }
    }

    @Override
    public void upload(Path local, Path path, FileAccess access) throws InterruptedException {
        new SshFileWriter(host).upload(local, path, access);
    }

    @Override
    public void uploadTemporary(Path local, Path path) throws InterruptedException {
        new SshFileWriter(host).uploadTemporary(local, path);
    }

    @Override
    public void makeDirectory(Path path, FileAccess access) throws InterruptedException {
        makeDirectories(Map.of(path, access));
    }

    @Override
    public void makeDirectories(Map<Path, FileAccess> directories) throws InterruptedException {
        List<Object> words = new ArrayList<>();
        directories.forEach((path, access) -> words.addAll(List.of(path, access.octal(), owner(access))));
        for (Path first : directories.keySet()) {
            changing("create directory", first, MAKE.text(), words.toArray()).run(host);
            return;
        }
    }

    @Override
    public void setAccess(Path path, FileAccess access) throws InterruptedException {
        changing("change the owner or mode of", path, ACCESS, path, access.octal(), owner(access))
                .run(host);
    }

    @Override
    public void rename(Path from, Path to) throws InterruptedException {
        command(new FileChange.Rename(from, to)).run(host);
    }

    @Override
    public void delete(Path path) throws InterruptedException {
        command(new FileChange.Delete(path)).run(host);
    }

    String change(List<FileChange> changes) throws InterruptedException {
        return FileCommand.runAll(host, changes.stream().map(this::command).toList());
    }

    private FileCommand command(FileChange change) {
        return switch (change) {
            case FileChange.MakeDirectory(Path path, FileAccess access) ->
                changing("create directory", path, MAKE.text(), path, access.octal(), owner(access));
            case FileChange.Rename(Path from, Path to) -> changing("rename", from, RENAME, from, to);
            case FileChange.Delete(Path path) -> changing("delete", path, "rm -rf -- \"$1\"", path);
            case FileChange.Write(NewFile file) -> new SshFileWriter(host).writing(List.of(file));
            case FileChange.Run(ShellCommand command) -> new FileCommand(command, CommandResult::orThrow);
        };
    }

    static String owner(FileAccess access) {
        return access.owner().map(FileAccess.Owner::toString).orElse("");
    }

    private FileCommand changing(String verb, Path path, String script, Object... words) {
        return new FileCommand(
                new ShellScript(verb + " " + path, script).changes(words), result -> succeeded(verb, path, result));
    }

    private CommandResult succeeded(String verb, Path path, CommandResult result) {
        if (result.succeeded()) {
            return result;
        }
        throw new OperatorException(FileFailures.of("cannot %s %s on %s".formatted(verb, path, host.name()), result));
    }
}
