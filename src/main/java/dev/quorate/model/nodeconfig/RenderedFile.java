package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.remote.FileAccess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A text file to be written to a host. */
public record RenderedFile(Path path, String content, FileAccess access) {

    public byte[] bytes() {
        return content.getBytes(StandardCharsets.UTF_8);
    }
}
