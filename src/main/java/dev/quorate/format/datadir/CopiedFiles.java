package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.format.bolt.UnreadableBlocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of this machine, for a copy of a data directory. */
final class CopiedFiles implements DirectoryFiles {

    @Override
    public List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    public SeekableByteChannel open(Path file) throws IOException {
        return Files.newByteChannel(file);
    }

    @Override
    public void requireReadable(Path file) throws IOException, DamagedException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
        try (SeekableByteChannel channel = open(file)) {
            for (long position = 0; UnreadableBlocks.read(channel, buffer.clear(), position) >= 0; ) {
                position += buffer.position();
            }
        } catch (UnreadableBlockException e) {
            throw e.asDamage();
        }
    }
}
