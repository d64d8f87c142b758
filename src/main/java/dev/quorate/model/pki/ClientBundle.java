package dev.quorate.model.pki;

import dev.quorate.adapter.x509.DirectoryFailures;
import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A certificate that was exported with its key and CA. The store keeps a list of them, so that they can follow renewals.
 *
 * @param certificate its name in the store
 * @param target the absolute path of the file, or of the directory if the format has several files
 */
public record ClientBundle(Format format, String certificate, Path target) {
    private static final String LIST = ".exports";
    private static final Pattern LINE = Pattern.compile("(PEM|PKCS12|KUBEADM|FILES)\t(\\P{Cntrl}+)\t(/\\P{Cntrl}+)");

    /** The format of an exported certificate. */
    public enum Format {
        PEM,
        PKCS12,
        KUBEADM,
        /** The CA, the certificate and the key in three files. */
        FILES;

        public boolean isDirectory() {
            return this == KUBEADM || this == FILES;
        }
    }

    public ClientBundle {
        target = target.toAbsolutePath().normalize();
    }

    /** The last export to each place that still exists. Lines of the list that are damaged are skipped. */
    public static List<ClientBundle> of(PkiStore store) {
        Path list = store.directory().resolve(LIST);
        Map<Path, ClientBundle> bundles = new LinkedHashMap<>();
        try {
            String text = Files.exists(list) ? new String(Files.readAllBytes(list), StandardCharsets.UTF_8) : "";
            text.lines()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .map(line -> new ClientBundle(Format.valueOf(line.group(1)), line.group(2), Path.of(line.group(3))))
                    .filter(bundle -> Files.exists(bundle.target)
                            && store.find(bundle.certificate).isPresent())
                    .forEach(bundle -> bundles.put(bundle.identity(), bundle));
        } catch (IOException e) {
            throw DirectoryFailures.of("read", list, e);
        }
        return List.copyOf(bundles.values());
    }

    /** Several certificates can be exported to one directory as separate files. */
    private Path identity() {
        return format == Format.FILES ? ClientFiles.in(target, certificate).certificate() : target;
    }

    /** Adds this export to the list of {@code store}, unless the store is read-only: then it renews nothing either. */
    public void recordIn(PkiStore store) {
        Path list = store.directory().resolve(LIST);
        String line = format + "\t" + certificate + "\t" + target;
        try {
            if (Files.isWritable(store.directory())
                    && LINE.matcher(line).matches()
                    && !of(store).contains(this)) {
                PrivateFiles.append(list, line + "\n");
            }
        } catch (IOException e) {
            throw DirectoryFailures.of("write", list, e);
        }
    }
}
