package dev.quorate.cluster.clients;

import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.model.nodeconfig.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings with which etcd refuses clients without writing that to its log. */
public final class UnloggedRefusals {

    /** etcd logs a refusal as a warning. */
    private static final Set<String> QUIET_LEVELS = Set.of("error", "dpanic", "panic", "fatal");

    private UnloggedRefusals() {}

    /** The setting of {@code member} that has this effect, if it has one. */
    public static Optional<String> cause(Node member) {
        // gRPC then takes the client port directly, without the listener that logs failed handshakes.
        if (!member.settings().list(Setting.LISTEN_CLIENT_HTTP_URLS).isEmpty()) {
            return Optional.of(Setting.LISTEN_CLIENT_HTTP_URLS.flag() + " is set");
        }
        return member.settings()
                .get(Setting.LOG_LEVEL)
                .filter(level -> QUIET_LEVELS.contains(level.toLowerCase(Locale.ROOT)))
                .map(level -> Setting.LOG_LEVEL.flag() + " is " + level);
    }

    /** One warning for each such setting of {@code members}. */
    public static List<String> warnings(List<Node> members) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        members.forEach(member -> cause(member)
                .ifPresent(cause ->
                        names.computeIfAbsent(cause, _ -> new ArrayList<>()).add(member.name())));
        return names.entrySet().stream()
                .map(each ->
                        ("warning: Quorate cannot see in the log of %s whether a client is refused, because %s. It can only"
                                        + " stop if a connected client does not come back after a restart")
                                .formatted(StepDescription.inSentence(each.getValue()), each.getKey()))
                .toList();
    }
}
