package dev.quorate.model.pki;

import dev.quorate.adapter.x509.DirectoryFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings an earlier export up to date. Its files keep their owner and mode. A file whose content somebody else has changed stays as
 * it is, and so does the key or certificate that belongs to it.
 */
public final class BundleUpdate {
    private final Exports exports;
    private final ClientBundle bundle;
    private final List<ExportedFile> followed = new ArrayList<>();
    private final List<ExportedFile> outdated = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Inspects the files, and changes nothing. */
    public BundleUpdate(PkiStore store, ClientBundle bundle) {
        this.exports = new Exports(store);
        this.bundle = bundle;
        if (bundle.format() == ClientBundle.Format.PKCS12) {
            warnings.add("%s is not updated because it has a passphrase; export it again with 'pki export'"
                    .formatted(bundle.target()));
            return;
        }
        try {
            ExportHistory history = new ExportHistory(store);
            List<ExportedFile> files = exports.contents(bundle);
            inspect(files.subList(0, 1), history);
            if (files.size() > 1) {
                inspect(needsNoAccess(files.get(1), history) ? List.of(files.getLast()) : files.subList(1, 3), history);
            }
        } catch (IOException e) {
            throw DirectoryFailures.of("read", bundle.target(), e);
        }
    }

    /** Most renewals keep the key, so it does not matter if only the application may read that. */
    private boolean needsNoAccess(ExportedFile key, ExportHistory history) throws IOException {
        return Files.exists(key.file()) && !isAccessible(key) && history.wasWrittenLast(key);
    }

    /** @param together files that are updated all or not at all */
    private void inspect(List<ExportedFile> together, ExportHistory history) throws IOException {
        for (ExportedFile each : together) {
            if (!isAccessible(each)) {
                skip(
                        together,
                        "you may not read and write " + each.file(),
                        "run 'pki export' for another directory, and copy the new files over the old ones as their owner");
                return;
            }
            if (Files.exists(each.file()) && !each.hasContent() && !history.isOwn(each)) {
                skip(
                        together,
                        "the content of " + each.file() + " was changed after the export",
                        "to replace it, export the certificate with 'pki export'");
                return;
            }
        }
        for (ExportedFile each : together) {
            followed.add(each);
            if (!each.hasContent()) {
                outdated.add(each);
            }
        }
    }

    private boolean isAccessible(ExportedFile exported) throws IOException {
        Path file = exported.file();
        if (Files.notExists(file)) {
            return Files.notExists(exported.directory()) || Files.isWritable(exported.directory());
        }
        return Files.isReadable(file) && (Files.isWritable(file) || exported.isReplaceableBy(exports.writer()));
    }

    private void skip(List<ExportedFile> files, String reason, String remedy) {
        String subject = files.size() == 1 ? "it is" : "the certificate and its key are";
        warnings.add("%s, so %s not updated; %s".formatted(reason, subject, remedy));
    }

    /** The files that follow renewals and rotations. */
    public List<Path> followed() {
        return followed.stream().map(ExportedFile::file).toList();
    }

    /** Those of {@link #followed} that lack the present certificate, key or CAs. */
    public List<Path> outdated() {
        return outdated.stream().map(ExportedFile::file).toList();
    }

    /** Why the other files are not updated, and what to do. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Writes the {@link #outdated} files. */
    public void apply() {
        if (!outdated.isEmpty()) {
            exports.write(followed);
        }
    }

    /** What the operator must do after {@link #apply}. */
    public String advice() {
        return "copy " + bundle.target() + " to the clients that use it, and make them reload it";
    }
}
