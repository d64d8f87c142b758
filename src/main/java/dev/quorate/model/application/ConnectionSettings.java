package dev.quorate.model.application;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The names of the settings with which an application connects to etcd. A name is empty if the application has no such setting, or
 * if it is not known.
 *
 * @param scheme the setting for {@code http} or {@code https}; if there is one, the endpoints are written without a scheme
 */
public record ConnectionSettings(
        String endpoints,
        String scheme,
        String authority,
        String certificate,
        String key,
        String user,
        String password) {

    static ConnectionSettings of(String endpoints, String authority, String certificate, String key) {
        return new ConnectionSettings(endpoints, "", authority, certificate, key, "", "");
    }

    ConnectionSettings withLogin(String newUser, String newPassword) {
        return new ConnectionSettings(endpoints, scheme, authority, certificate, key, newUser, newPassword);
    }

    /** The settings that name {@code urls}, as a part of a sentence: {@code address to https://10.0.0.1:2379}. */
    String endpointsAs(List<String> urls, String separator) {
        if (scheme.isEmpty() || urls.isEmpty()) {
            return endpoints + " to " + String.join(separator, urls);
        }
        String hosts =
                urls.stream().map(url -> url.replaceFirst("^\\w+://", "")).collect(Collectors.joining(separator));
        return "%s to %s and %s to %s"
                .formatted(endpoints, hosts, scheme, urls.getFirst().replaceFirst("://.*", ""));
    }
}
