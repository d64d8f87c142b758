package dev.quorate.testing.patroni;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The section {@code etcd3} of Patroni's configuration. */
public record EtcdAccess(Map<String, String> settings) {

    /** @param hosts each as {@code ADDRESS:PORT} */
    public static EtcdAccess plain(List<String> hosts) {
        return new EtcdAccess(Map.of("protocol", "http")).withHosts(hosts);
    }

    public EtcdAccess withHosts(List<String> hosts) {
        return with("hosts", String.join(",", hosts));
    }

    /** With authentication, the certificate must have no common name. */
    public EtcdAccess withTls(Path authority, Path certificate, Path key) {
        return with("protocol", "https")
                .with("cacert", authority.toString())
                .with("cert", certificate.toString())
                .with("key", key.toString());
    }

    public EtcdAccess withLogin(String user, String password) {
        return with("username", user).with("password", password);
    }

    public EtcdAccess with(String setting, String value) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.put(setting, value);
        return new EtcdAccess(changed);
    }

    public EtcdAccess without(String setting) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.remove(setting);
        return new EtcdAccess(changed);
    }

    String yaml() {
        return settings.entrySet().stream()
                .map(setting -> "  %s: '%s'\n"
                        .formatted(setting.getKey(), setting.getValue().replace("'", "''")))
                .collect(Collectors.joining("", "etcd3:\n", ""));
    }
}
