package dev.quorate.session;

import dev.quorate.base.environment.SmallFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The connection to the etcd of the control-plane node that the program runs on. Only root can read its key.
 *
 * @param root of the node's file system
 */
record KubeadmDefaults(Path root) {
    private static final Pattern ADVERTISED =
            Pattern.compile("(?m)^[^#]*--advertise-client-urls=(https://[\\w.:\\[\\]-]+)");

    /** None on any other machine. */
    SettingValues read() {
        Path pki = root.resolve("etc/kubernetes/pki/etcd");
        Path key = pki.resolve("healthcheck-client.key");
        if (!Files.isReadable(key)) {
            return SettingValues.NONE;
        }
        return new SettingValues(Map.of(
                SettingName.ENDPOINTS, advertised().orElse("https://127.0.0.1:2379"),
                SettingName.CACERT, pki.resolve("ca.crt").toString(),
                SettingName.CERT, pki.resolve("healthcheck-client.crt").toString(),
                SettingName.KEY, key.toString()));
    }

    /** Empty while the manifest is moved away. */
    private Optional<String> advertised() {
        try {
            String manifest = new String(
                    SmallFile.read(root.resolve("etc/kubernetes/manifests/etcd.yaml")), StandardCharsets.UTF_8);
            return ADVERTISED
                    .matcher(manifest)
                    .results()
                    .map(found -> found.group(1))
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
