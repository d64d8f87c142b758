package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The files of a host, read in parts, so that a database of any size is no more work than a small one. */
final class HostDirectoryFiles implements DirectoryFiles {

    private final Host host;
    private final Map<Path, List<String>> listed = new ConcurrentHashMap<>();

    HostDirectoryFiles(Host host) {
        this.host = host;
    }

    @Override
    public List<String> names(Path directory) throws InterruptedException {
        List<String> known = listed.remove(directory);
        return known != null ? known : host.files().list(directory);
    }

    /** The listings share a request with other reads. Each is used once, so a reading that confirms damage lists again. */
    @Override
    public <T> T once(Object key, List<Path> directories, Pending.Work<T> query) throws InterruptedException {
        try {
            if (host.isDistant() && !directories.isEmpty()) {
                ParallelWork.onHosts(
                                directories,
                                each -> Map.entry(each, host.files().list(each)))
                        .forEach(each -> listed.put(each.getKey(), each.getValue()));
            }
            return host.once(List.of(key, directories), query);
        } finally {
            listed.clear();
        }
    }

    @Override
    public SeekableByteChannel open(Path file) throws IOException, InterruptedException {
        List<String> siblings = listed.get(file.resolveSibling(""));
        if (siblings != null && siblings.isEmpty()) {
            throw new NoSuchFileException(file.toString());
        }
        return HostFileChannel.open(host, file);
    }

    @Override
    public void readAhead(Path file, long length) {
        HostFileChannel.readAhead(host, file, length);
    }

    @Override
    public <T> Pending<T> ask(Pending.Work<T> query) {
        return host.ask(query);
    }

    @Override
    public Optional<DirectoryFiles> asLastRead(Path log) {
        return KeptDownloads.of(host, log).map(_ -> new LastRead(host, log));
    }

    private record LastRead(Host host, Path log) implements DirectoryFiles {

        @Override
        public List<String> names(Path directory) {
            return List.of(String.valueOf(log.getFileName()));
        }

        @Override
        public SeekableByteChannel open(Path file) throws IOException, InterruptedException {
            Optional<HostFileCopy> copy = KeptDownloads.of(host, file);
            Optional<HostFileChannel> kept = copy.isPresent() ? copy.get().reopen(host) : Optional.empty();
            return kept.isPresent() ? kept.get() : HostFileChannel.open(host, file);
        }

        @Override
        public void readAhead(Path file, long length) {
            HostFileChannel.readAhead(host, file, length);
        }
    }
}
