package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.HostFiles;
import java.nio.file.Path;
import java.util.Optional;

/** Computes the size of a directory. */
final class TreeSize {

    private TreeSize() {}

    /** The total size in bytes of all files below {@code path}; 0 if it does not exist. */
    static long of(HostFiles files, Path path) throws InterruptedException {
        Optional<FileFacts> facts = files.stat(path);
        if (facts.isEmpty() || !facts.get().isDirectory()) {
            return facts.map(FileFacts::size).orElse(0L);
        }
        long size = 0;
        for (String name : files.list(path)) {
            size += of(files, path.resolve(name));
        }
        return size;
    }
}
