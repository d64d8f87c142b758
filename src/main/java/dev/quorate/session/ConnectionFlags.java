package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.kernel.output.Quoting;
import java.util.Optional;
import java.util.stream.Collectors;

/** The flags with which an advised line reaches the same cluster as the current one. Each has a space before it. */
public final class ConnectionFlags {

    private ConnectionFlags() {}

    /** Empty if the next line reaches that cluster anyway. */
    public static String of(Sessions sessions) {
        Session line = sessions.current();
        if (!line.cluster().equals(sessions.standing().cluster())
                && line.cluster().isPresent()) {
            return flag("context", line.cluster());
        }
        return line.etcd().endpoints().equals(sessions.standing().etcd().endpoints()) ? "" : of(line.etcd());
    }

    /** For the endpoints and the certificate files of {@code settings}. */
    public static String of(EtcdSettings settings) {
        String endpoints = settings.endpoints().stream().map(Endpoint::text).collect(Collectors.joining(","));
        return flag("endpoints", Optional.of(endpoints)) + of(settings.tls());
    }

    public static String of(EtcdSettings.Tls tls) {
        return flag("cacert", tls.caCertificate()) + flag("cert", tls.certificate()) + flag("key", tls.key());
    }

    /** Empty if there is no {@code value}. */
    public static String flag(String name, Optional<?> value) {
        return value.map(given -> " --" + name + " " + Quoting.of(given.toString()))
                .orElse("");
    }
}
