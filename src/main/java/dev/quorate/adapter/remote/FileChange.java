package dev.quorate.adapter.remote;

import java.nio.file.Path;

/** A part of {@link Host#changeFiles}. Each does what the method of {@link HostFiles} with its name does. */
public sealed interface FileChange {

    record MakeDirectory(Path path, FileAccess access) implements FileChange {}

    record Rename(Path from, Path to) implements FileChange {}

    record Delete(Path path) implements FileChange {}

    record Write(NewFile file) implements FileChange {}

    /** A short command that must succeed and reads no input. The audit log has only its purpose, which should name the files. */
    record Run(ShellCommand command) implements FileChange {}

    /** Makes this change alone, and returns the output of a command. */
    default String makeOn(Host host) throws InterruptedException {
        switch (this) {
            case MakeDirectory(Path path, FileAccess access) -> host.files().makeDirectory(path, access);
            case Rename(Path from, Path to) -> host.files().rename(from, to);
            case Delete(Path path) -> host.files().delete(path);
            case Write(NewFile file) -> host.files().write(file.path(), file.content(), file.access());
            case Run(ShellCommand command) -> {
                return host.output(command).strip();
            }
        }
        return "";
    }

    /** For the audit log. */
    default String text() {
        return switch (this) {
            case MakeDirectory(Path path, FileAccess access) -> "make directory %s (%s)".formatted(path, access);
            case Rename(Path from, Path to) -> "rename %s to %s".formatted(from, to);
            case Delete(Path path) -> "delete " + path;
            case Write(NewFile file) -> "write %s (%s)".formatted(file.path(), file.access());
            case Run(ShellCommand command) -> command.toString();
        };
    }
}
