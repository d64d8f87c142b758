package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Completes a connection with what a client inside a pod would use: the TLS files that the pod mounts, and the root password. What the
 * operator has specified is kept, and then its Secret is not read. The files stay in memory.
 */
final class PodLogin {

    private static final Set<String> LOGIN_VARIABLES = Set.of("ETCD_ROOT_PASSWORD", "ETCDCTL_USER", "ETCDCTL_PASSWORD");

    private final TemplateContainer container;
    private final NodeSettings member;
    private final Map<Path, String> files = new HashMap<>();

    PodLogin(TemplateContainer container) {
        this.container = container;
        this.member = container.settings();
    }

    /** The texts of the files that {@link #complete} has added, by their names. */
    Map<Path, String> files() {
        return Map.copyOf(files);
    }

    EtcdSettings complete(EtcdSettings given) {
        EtcdSettings settings = given.overTls() ? given.withTls(tls(given.tls())) : given;
        return given.credentials().isPresent()
                ? settings
                : credentials().map(settings::withCredentials).orElse(settings);
    }

    private EtcdSettings.Tls tls(EtcdSettings.Tls given) {
        Map<String, String> variables = container.variables(TemplateContainer::isSetting);
        Optional<Path> own = member.path(Setting.CERT_FILE);
        Optional<Path> authority = given.skipVerify()
                ? given.caCertificate()
                : given.caCertificate()
                        .or(() -> firstMounted(Stream.of(
                                path(variables, "ETCDCTL_CACERT"),
                                member.path(Setting.TRUSTED_CA_FILE),
                                own.map(file -> file.resolveSibling("ca.crt")),
                                own)));
        if (given.certificate().isPresent()
                || given.key().isPresent()
                || member.get(Setting.TRUSTED_CA_FILE).isEmpty()) {
            return new EtcdSettings.Tls(authority, given.certificate(), given.key(), given.skipVerify(), given.asked());
        }
        Optional<Path> certificate = firstMounted(Stream.of(path(variables, "ETCDCTL_CERT"), own));
        Optional<Path> key = firstMounted(Stream.of(path(variables, "ETCDCTL_KEY"), member.path(Setting.KEY_FILE)));
        boolean both = certificate.isPresent() && key.isPresent();
        return new EtcdSettings.Tls(
                authority,
                both ? certificate : Optional.empty(),
                both ? key : Optional.empty(),
                given.skipVerify(),
                given.asked());
    }

    private static Optional<Path> path(Map<String, String> variables, String name) {
        return Optional.ofNullable(variables.get(name))
                .filter(text -> text.matches("/[^\0]*"))
                .map(Path::of);
    }

    /** The name that messages use for the first of {@code candidates} that a Secret or a ConfigMap provides. */
    private Optional<Path> firstMounted(Stream<Optional<Path>> candidates) {
        for (Path path : candidates.flatMap(Optional::stream).toList()) {
            Optional<String> text = container.file(path);
            if (text.isPresent()) {
                Path name = Path.of(container.pod() + ":" + path);
                files.put(name, text.get());
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** From the variables of Bitnami's image, or else from those of etcdctl. A shell drops the line breaks at the end of a file. */
    private Optional<EtcdSettings.Credentials> credentials() {
        Map<String, String> variables = container.variables(LOGIN_VARIABLES::contains);
        Optional<String> root = path(variables, "ETCD_ROOT_PASSWORD_FILE")
                .flatMap(container::file)
                .map(text -> text.replaceFirst("\n+\\z", ""))
                .or(() -> Optional.ofNullable(variables.get("ETCD_ROOT_PASSWORD")))
                .filter(password -> !password.isEmpty());
        if (root.isPresent()) {
            return Optional.of(new EtcdSettings.Credentials("root", root.get()));
        }
        String[] user = variables.getOrDefault("ETCDCTL_USER", "").split(":", 2);
        String password = user.length == 2 ? user[1] : variables.getOrDefault("ETCDCTL_PASSWORD", "");
        return user[0].isEmpty() || password.isEmpty()
                ? Optional.empty()
                : Optional.of(new EtcdSettings.Credentials(user[0], password));
    }
}
