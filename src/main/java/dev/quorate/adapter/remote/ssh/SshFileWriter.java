package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes files over SSH: writes a temporary file next to each target, compares its SHA-256, sets its owner and mode, and
 * renames it.
 */
record SshFileWriter(SshHost host) {

    /** Exit status of {@code write-files.sh}. */
    private static final int CHECKSUM_DIFFERS = 70;

    private static final ShellScript WRITE = ShellScript.file("write-files", "write files");

    private static final int NO_DIRECTORY = 71;

    /** {@code $1} and {@code $2} are the directory and its mode; the arguments of {@link #WRITE} follow. */
    private static final ShellScript MAKE_AND_WRITE = new ShellScript(
            WRITE.purpose(),
            "(set -- \"$1\" \"$2\" ''; %s) || exit %s; shift 2; %s"
                    .formatted(SshFiles.MAKE.text(), NO_DIRECTORY, WRITE.text()));

    /** A smaller file is not worth the three commands of a transfer that can continue. */
    private static final int MAX_SMALL_BYTES = 1 << 20;

    void write(List<NewFile> files) throws InterruptedException {
        writing(files).run(host);
    }

    FileCommand writing(List<NewFile> files) {
        List<Object> words = new ArrayList<>();
        var contents = new ByteArrayOutputStream();
        for (NewFile file : files) {
            String sum = Sha256.of(file.content());
            words.addAll(wanted(file.path(), file.access(), sum, file.content().length));
            contents.writeBytes(file.content());
        }
        ShellCommand command = writing(files.getFirst().path(), WRITE.changes(words.toArray()));
        return new FileCommand(
                command.withInput(contents.toByteArray()),
                result -> requireWritten(
                        files.get(Math.min(result.output().length, files.size() - 1))
                                .path(),
                        result));
    }

    void writePrivate(Path path, byte[] content) throws InterruptedException {
        Path directory = path.resolveSibling("");
        List<Object> words = new ArrayList<>(List.of(directory, FileAccess.PRIVATE_DIRECTORY.octal()));
        words.addAll(wanted(path, FileAccess.PRIVATE, Sha256.of(content), content.length));
        CommandResult result = host.run(
                MAKE_AND_WRITE.changes(words.toArray()).called("write " + path).withInput(content));
        if (result.status() == NO_DIRECTORY) {
            throw new OperatorException(
                    FileFailures.of("cannot create directory %s on %s".formatted(directory, host.name()), result));
        }
        requireWritten(path, result);
    }

    private static List<Object> wanted(Path path, FileAccess access, String sum, Object bytes) {
        return List.of(temporary(path), path, access.octal(), SshFiles.owner(access), sum, bytes);
    }

    private static Path temporary(Path path) {
        return path.resolveSibling("." + path.getFileName() + ".quorate");
    }

    /** Reads {@code local} twice: first for its SHA-256, then to send it. */
    void upload(Path local, Path path, FileAccess access) throws InterruptedException {
        try {
            if (Files.size(local) <= MAX_SMALL_BYTES) {
                write(List.of(new NewFile(path, Files.readAllBytes(local), access)));
                return;
            }
            ShellCommand install = WRITE.changes(
                    wanted(path, access, localSum(local), "present").toArray());
            ShellCommand clear = writing(path, ShellCommand.changes("rm", "-rf", "--", temporary(path)));
            requireWritten(path, host.run(clear));
            CommandResult sent = new FileUpload(host, local, temporary(path)).send();
            if (!sent.succeeded()) {
                host.run(clear);
            }
            requireWritten(path, sent);
            requireWritten(path, host.run(writing(path, install)));
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
    }

    /** A file that arrived in several parts is verified, because its host may have crashed between them. */
    void uploadTemporary(Path local, Path path) throws InterruptedException {
        var upload = new FileUpload(host, local, path);
        try {
            requireWritten(path, upload.send());
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
        if (upload.wasResumed() && !host.files().sha256(path).equals(localSum(local))) {
            throw damaged(path);
        }
    }

    private static ShellCommand writing(Path path, ShellCommand script) {
        return script.called("write " + path).within(SshFiles.MAX_TRANSFER_TIME);
    }

    private void requireWritten(Path path, CommandResult result) {
        if (result.status() == CHECKSUM_DIFFERS) {
            throw damaged(path);
        }
        if (!result.succeeded()) {
            throw new OperatorException(FileFailures.of("cannot write %s on %s".formatted(path, host.name()), result));
        }
    }

    private OperatorException damaged(Path path) {
        return OperatorException.of(
                ExitCode.IO,
                "%s on %s was damaged in transfer: its SHA-256 checksum does not match".formatted(path, host.name()),
                Hint.AGAIN.plus("; ", "if the error repeats, check the host's disk and network"));
    }

    private static String localSum(Path local) {
        try {
            return Sha256.ofFile(local);
        } catch (IOException e) {
            throw cannotRead(local, e);
        }
    }

    private static OperatorException cannotRead(Path local, IOException e) {
        return OperatorException.of(ExitCode.IO, "cannot read %s: %s".formatted(local, e.getMessage()), e);
    }
}
