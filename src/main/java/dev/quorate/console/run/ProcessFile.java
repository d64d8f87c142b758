package dev.quorate.console.run;

import dev.quorate.kernel.output.RawText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the lists of words that the kernel has for a process: {@code cmdline} and {@code environ} in {@code /proc}. */
public final class ProcessFile {

    private ProcessFile() {}

    /** The words of {@code file}, byte for byte. */
    public static List<String> words(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        List<String> words = new ArrayList<>();
        int begin = 0;
        for (int end = 0; end < content.length; end++) {
            if (content[end] == 0) {
                words.add(RawText.of(Arrays.copyOfRange(content, begin, end)));
                begin = end + 1;
            }
        }
        return words;
    }
}
