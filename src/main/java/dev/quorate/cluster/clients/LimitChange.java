package dev.quorate.cluster.clients;

import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.application.Application;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Members get settings that decide which clients or requests they accept.
 *
 * @param effect one sentence for each such setting that changes
 */
public record LimitChange(List<String> effect) implements ClientChange {

    private static final String HANDSHAKE = "A client that supports none of the allowed values will be refused.";
    private static final String CERTIFICATE = "A client whose certificate is no longer accepted will be refused.";

    private static final Map<String, String> EFFECTS = Map.of(
            "tls-min-version", HANDSHAKE,
            "tls-max-version", HANDSHAKE,
            "cipher-suites", HANDSHAKE,
            "client-crl-file", CERTIFICATE,
            "client-cert-allowed-hostname", CERTIFICATE,
            "max-request-bytes", "Larger requests will be refused.",
            "max-txn-ops", "Transactions with more operations will be refused.",
            "enable-grpc-gateway", "Clients of the JSON gateway work only while it is enabled.",
            "auth-token", "Clients that log in with a password must log in again.");

    /** Empty if none of these settings changes on {@code members}. */
    public static Optional<ClientChange> of(List<NodeLayout> members) {
        List<String> effects = members.stream()
                .flatMap(member -> member.former().stream()
                        .flatMap(former ->
                                changed(former.settings(), member.node().settings())))
                .distinct()
                .sorted()
                .map(flag -> "The setting %s changes. %s".formatted(flag, EFFECTS.get(flag)))
                .toList();
        return effects.isEmpty() ? Optional.empty() : Optional.of(new LimitChange(effects));
    }

    private static Stream<String> changed(NodeSettings before, NodeSettings after) {
        return Stream.concat(before.values().keySet().stream(), after.values().keySet().stream())
                .filter(setting -> EFFECTS.containsKey(setting.flag())
                        && !before.get(setting).equals(after.get(setting)))
                .map(Setting::flag);
    }

    @Override
    public Optional<String> advice(Application application) {
        return Optional.of("If it is refused, it " + application.withoutEtcd() + ".");
    }

    @Override
    public boolean endsOldAccess() {
        return false;
    }

    @Override
    public boolean mayRefuseClients() {
        return true;
    }
}
