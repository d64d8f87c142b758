package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Recognises the files that a store has exported by their checksums, whoever owns them now. */
final class ExportHistory {
    private static final String LIST = ".exported-checksums";

    private final PkiStore store;
    private final List<String> lines;

    ExportHistory(PkiStore store) throws IOException {
        this.store = store;
        this.lines = Files.exists(list())
                ? new String(Files.readAllBytes(list()), StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                : List.of();
    }

    /** Belongs before the files are written, so that they are recognised after an interruption. */
    void record(List<ExportedFile> files) throws IOException {
        for (ExportedFile each : files) {
            if (Files.isWritable(store.directory()) && !wasWrittenLast(each)) {
                PrivateFiles.append(list(), line(each.file(), each.content()) + "\n");
            }
        }
    }

    /** Whether the last export to this file had the same content. */
    boolean wasWrittenLast(ExportedFile exported) {
        List<String> earlier = linesOf(exported);
        return !earlier.isEmpty() && earlier.getLast().equals(line(exported.file(), exported.content()));
    }

    private List<String> linesOf(ExportedFile exported) {
        return lines.stream()
                .filter(line -> line.endsWith("\t" + exported.file()))
                .toList();
    }

    /** Whether the file exists, can be read, and is as the store wrote it. */
    boolean isOwn(ExportedFile exported) throws IOException {
        return Files.isRegularFile(exported.file())
                && Files.isReadable(exported.file())
                && isOwn(exported, Files.readAllBytes(exported.file()));
    }

    boolean isOwn(ExportedFile exported, byte[] present) {
        if (!linesOf(exported).isEmpty()) {
            return lines.contains(line(exported.file(), present));
        }
        return hasOnlyOwnBlocks(exported, present);
    }

    /** Earlier releases recorded no checksums. A key counts as the store's, because it is only ever replaced with its certificate. */
    private boolean hasOnlyOwnBlocks(ExportedFile exported, byte[] present) {
        List<Pem> wanted = blocks(exported.content());
        List<Pem> found = blocks(present);
        return !found.isEmpty()
                && found.stream()
                        .allMatch(block ->
                                wanted.stream().anyMatch(own -> Arrays.equals(own.content(), block.content()))
                                        || (block.isKey() ? !block.isEncrypted() : isIndexed(block)));
    }

    private static List<Pem> blocks(byte[] content) {
        return Pem.readableBlocks(new String(content, StandardCharsets.ISO_8859_1));
    }

    private boolean isIndexed(Pem certificate) {
        return PemFiles.chain(certificate.bytes())
                .map(chain -> chain.leaf().serialText())
                .filter(serial -> store.entries().stream()
                        .anyMatch(entry -> serial.equals(entry.fields().get("serial"))))
                .isPresent();
    }

    private static String line(Path file, byte[] content) {
        return Sha256.of(content) + "\t" + file;
    }

    private Path list() {
        return store.directory().resolve(LIST);
    }
}
