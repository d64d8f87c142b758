package dev.quorate.cluster.files;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.kernel.plan.Change;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An existing file that Quorate may not have written: any file of an adopted member. Every change to such a file goes through this
 * class, whatever its format.
 *
 * <p>The file is replaced atomically. It keeps its owner, mode, ACL and SELinux label, a symbolic link to it stays a link, and its
 * previous content is kept as {@code FILE.before-quorate-TIME}. systemd reads no file with such a name.
 */
public record AdoptedFile(Host host, Path path) {

    private static final ShellScript BORROW = ShellScript.file("replace-file", "replace a file");
    private static final ShellScript PUT_BACK =
            new ShellScript("restore a file", "mv -f -- \"$2\" \"$(readlink -f -- \"$1\")\"");
    private static final ShellScript REPLACE = ShellScript.file("replace-foreign-file", "replace a file");

    /** The changes that a plan shows for an edit: the file, then the lines that differ. */
    public List<Change> edit(String before, String after) {
        List<Change> changes = new ArrayList<>(
                List.of(Change.file(path, "differs in these lines (a copy is saved before the file is edited)")));
        changes.addAll(TextDifference.of(before, after));
        return changes;
    }

    /** The change that a plan shows if the whole content is replaced. */
    public Change replacement() {
        return Change.file(path, "has different content (a copy is saved before the file is replaced)");
    }

    /** Replaces the content, and returns a note that says where the copy is. */
    public String write(byte[] content) throws InterruptedException {
        return write(path, content, "");
    }

    /** Like {@link #write}, but the result and the copy are stored at {@code next}, which will later be renamed to this file. */
    public String writeAs(Path next, byte[] content) throws InterruptedException {
        return write(next, content, next.toString());
    }

    /** Like {@link #write}, with the content of another file on the host, which is deleted. */
    public String moveFrom(Path content) throws InterruptedException {
        return note(host.output(REPLACE.changes(path, content, "")).strip());
    }

    /** Replaces the content until {@link #putBack}. The file itself is kept as {@code original}, and the new content also as {@code copy}. */
    public void writeTemporarily(byte[] content, Path original, Path copy) throws InterruptedException {
        host.run(BORROW.changes(path, original, copy).withInput(content)).orThrow();
    }

    /** Undoes {@link #writeTemporarily}. */
    public void putBack(Path original) throws InterruptedException {
        host.run(PUT_BACK.changes(path, original)).orThrow();
    }

    private String write(Path near, byte[] content, String target) throws InterruptedException {
        Path staged = near.resolveSibling("." + near.getFileName() + ".quorate-content");
        return note(host.changeFiles(List.of(
                new FileChange.Write(new NewFile(staged, content, FileAccess.PRIVATE)),
                new FileChange.Run(REPLACE.changes(path, staged, target).called("replace " + path)))));
    }

    private String note(String copy) {
        return "the previous version of %s is kept as %s".formatted(path, copy);
    }
}
