package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import org.jspecify.annotations.Nullable;

/** Describes how the access of a file or directory differs from the wanted one. Ignores its content. */
public final class AccessDifference {

    private static final int NOT_OWNER = 0077;

    private AccessDifference() {}

    /** The difference as text: {@code is 0644 root:root, should be 0600 etcd:etcd}. */
    public static String of(@Nullable FileFacts present, FileAccess wanted) {
        if (present == null) {
            return "is missing, should be " + wanted;
        }
        FileAccess found =
                FileAccess.of(present.mode()).withOwner(wanted.owner().map(_ -> present.owner()));
        return "is %s, should be %s".formatted(found, wanted);
    }

    /** Whether a file or directory that should be secret can be used by others. */
    public static boolean exposed(@Nullable FileFacts present, FileAccess wanted) {
        boolean secret = (wanted.mode() & 0007) == 0;
        return secret && present != null && (present.mode() & NOT_OWNER & ~wanted.mode()) != 0;
    }
}
