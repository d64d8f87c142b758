package dev.quorate.cluster.clients;

import dev.quorate.model.application.Application;
import dev.quorate.model.application.ConnectionSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Members stop serving clients without TLS.
 *
 * @param endpoints the URLs with {@code https}
 * @param authority the CA file on this machine; empty if the members make their own certificates
 * @param mutual whether clients need a certificate
 */
public record SchemeChange(List<String> endpoints, Optional<Path> authority, boolean mutual) implements ClientChange {

    @Override
    public boolean endsOldAccess() {
        return true;
    }

    @Override
    public List<String> effect() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Clients that connect without TLS will be refused. The command stops before that, when all members serve both schemes."
                        + " Change the clients at that stop, and not earlier.");
        lines.add("Give clients these endpoints: " + String.join(",", endpoints));
        authority.ifPresent(file -> lines.add("Give clients the CA file " + file + "."));
        if (mutual) {
            lines.add(
                    "Each client also needs a certificate: create it with 'pki issue NAME --profile client', and write its files"
                            + " with 'pki export NAME --format files --to DIRECTORY'.");
        }
        return lines;
    }

    @Override
    public Optional<String> advice(Application application) {
        ConnectionSettings settings = application.settings();
        boolean certificate = mutual || (authority.isPresent() && application.has(Application.Trait.NEEDS_CERTIFICATE));
        String files = Stream.concat(
                        authority.stream().map(_ -> settings.authority()),
                        certificate ? Stream.of(settings.certificate(), settings.key()) : Stream.empty())
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        String gateway = mutual && application.has(Application.Trait.USES_GATEWAY)
                ? " With authentication, its certificate must have no common name, so create it with 'pki issue NAME --gateway'."
                : "";
        String alone = certificate && !mutual
                ? " It cannot use a CA file without a certificate, so create one with 'pki issue NAME --profile client'."
                : "";
        // Members advertise plain URLs until their last restart. A refused request to one of them halts the switch.
        Optional<String> setting = application.settingAgainstDiscovery();
        String pin = setting.map(name -> " Also set " + name + " to true, or it goes back to the plain URLs.")
                .orElse("");
        String unpin = setting.map(name -> " After the switch, remove " + name + " and restart it in the same way.")
                .orElse("");
        return Optional.of("At the stop, %s%s.%s Then %s.%s Without etcd, it %s."
                .formatted(
                        application.toUse(endpoints),
                        files.isEmpty() ? "" : ", and name the files in " + files,
                        pin,
                        application.toRestart(),
                        gateway + alone + unpin,
                        application.withoutEtcd()));
    }
}
