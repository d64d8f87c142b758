package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The files of a host, read in parts, so that a database of any size is no more work than a small one. */
record HostDirectoryFiles(Host host) implements DirectoryFiles {

    @Override
    public List<String> names(Path directory) throws InterruptedException {
        return host.files().list(directory);
    }

    @Override
    public SeekableByteChannel open(Path file) throws IOException, InterruptedException {
        FileFacts facts = host.files()
                .stat(file)
                .filter(FileFacts::isFile)
                .orElseThrow(() -> new NoSuchFileException(file.toString()));
        return new HostFileChannel(host, file, facts.size());
    }
}
