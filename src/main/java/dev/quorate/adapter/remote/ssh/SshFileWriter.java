package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.ByteProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Writes files over SSH: writes a temporary file next to each target, compares its SHA-256, sets its owner and mode, and
 * renames it.
 */
record SshFileWriter(SshHost host) {

    /** Exit status of {@code write-files.sh}. */
    private static final int CHECKSUM_DIFFERS = 70;

    private static final ShellScript WRITE = ShellScript.file("write-files", "write files");
    private static final ShellScript CREATE = new ShellScript(
            "create a file",
            "umask 077; set -C; cat >\"$1\" || exit; [ \"$(wc -c <\"$1\")\" -eq \"$2\" ] || { echo 'the file arrived incomplete' >&2; exit 1; }");

    void write(List<NewFile> files) throws InterruptedException {
        List<Object> words = new ArrayList<>();
        var contents = new ByteArrayOutputStream();
        for (NewFile file : files) {
            String sum = HexFormat.of().formatHex(Sha256.digest().digest(file.content()));
            words.addAll(wanted(file.path(), file.access(), sum, file.content().length));
            contents.writeBytes(file.content());
        }
        List<Path> paths = files.stream().map(NewFile::path).toList();
        ShellCommand command = writing(paths, WRITE.changes(words.toArray()));
        requireWritten(paths, host.run(command.withInput(contents.toByteArray())));
    }

    private static List<Object> wanted(Path path, FileAccess access, String sum, long bytes) {
        Path temporary = path.resolveSibling("." + path.getFileName() + ".quorate");
        return List.of(temporary, path, access.octal(), SshFiles.owner(access), sum, bytes);
    }

    /** Reads {@code local} twice: first for its SHA-256, then to send it. */
    void upload(Path local, Path path, FileAccess access) throws InterruptedException {
        String sum = localSum(local);
        try (InputStream content = Files.newInputStream(local)) {
            run(
                    List.of(path),
                    WRITE.changes(wanted(path, access, sum, Files.size(local)).toArray()),
                    content);
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
    }

    void uploadTemporary(Path local, Path path) throws InterruptedException {
        try (InputStream content = Files.newInputStream(local);
                ByteProgress progress = ByteProgress.begin("copying to " + host.name(), Files.size(local))) {
            run(List.of(path), CREATE.changes(path, Files.size(local)), progress.counting(content));
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
    }

    private static ShellCommand writing(List<Path> paths, ShellCommand script) {
        return script.called("write " + paths.getFirst()).within(SshFiles.MAX_TRANSFER_TIME);
    }

    private void run(List<Path> paths, ShellCommand script, InputStream content) throws InterruptedException {
        ShellCommand command = writing(paths, script);
        var kept = new CollectedOutput();
        int status = host.stream(command, content, kept);
        requireWritten(paths, new CommandResult(host.name(), command, status, kept.output(), kept.errors()));
    }

    private void requireWritten(List<Path> paths, CommandResult result) {
        if (result.succeeded()) {
            return;
        }
        Path path = paths.get(Math.min(result.output().length, paths.size() - 1));
        if (result.status() == CHECKSUM_DIFFERS) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "%s on %s was damaged in transfer: its SHA-256 checksum does not match"
                            .formatted(path, host.name()),
                    "run the command again; if the error repeats, check the host's disk and network");
        }
        throw new OperatorException(FileFailures.of("cannot write %s on %s".formatted(path, host.name()), result));
    }

    private static String localSum(Path local) {
        MessageDigest digest = Sha256.digest();
        try (InputStream content = new DigestInputStream(Files.newInputStream(local), digest)) {
            content.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
    }

    private static OperatorException cannotRead(Path local, IOException e) {
        return new OperatorException(Failure.of(ExitCode.IO, "cannot read %s: %s".formatted(local, e.getMessage())), e);
    }
}
