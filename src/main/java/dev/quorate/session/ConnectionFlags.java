package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /**
     * The login, the TLS options and the timeouts that only the current line has. A password is never among them, so it is asked for
     * again. A login is sent only to the cluster in use, so it comes with the context of the line.
     */
    public static List<String> ofLine(Sessions sessions) {
        SettingValues line = sessions.current().layers().line();
        boolean ownContext =
                !sessions.current().cluster().equals(sessions.standing().cluster());
        return Stream.of(
                        flag("user", line.find(SettingName.USER).map(login -> login.replaceFirst("(?s):.*", ""))),
                        flag("password-file", line.find(SettingName.PASSWORD_FILE)),
                        ownContext && line.has(SettingName.USER)
                                ? flag("context", sessions.current().cluster())
                                : "",
                        flag("dial-timeout", line.find(SettingName.DIAL_TIMEOUT)),
                        flag("command-timeout", line.find(SettingName.COMMAND_TIMEOUT)),
                        flag("cacert", line.find(SettingName.CACERT)),
                        flag("cert", line.find(SettingName.CERT)),
                        flag("key", line.find(SettingName.KEY)),
                        line.find(SettingName.INSECURE_SKIP_TLS_VERIFY)
                                .map(" --insecure-skip-tls-verify="::concat)
                                .orElse(""),
                        line.find(SettingName.INSECURE_TRANSPORT)
                                .map(" --insecure-transport="::concat)
                                .orElse(""))
                .filter(flag -> !flag.isEmpty())
                .toList();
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
