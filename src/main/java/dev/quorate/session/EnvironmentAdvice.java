package dev.quorate.session;

import dev.quorate.kernel.command.BadValueException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Warns of environment variables that are set but ignored: those of etcdctl for etcd's removed v2 API, unknown ones, and
 * those with an invalid value. {@code ETCDCTL_API} is not reported: many scripts set it, and it selects the API that is used
 * anyway.
 */
record EnvironmentAdvice(Map<String, String> environment) {

    private static final Map<String, String> OLD = old();
    private static final Set<String> NOT_SETTINGS =
            Set.of("ETCDCTL_API", "ETCDCTL_WATCH_KEY", "ETCDCTL_WATCH_RANGE_END");

    private static Map<String, String> old() {
        Map<String, String> old = new LinkedHashMap<>();
        old.put("ETCDCTL_CA_FILE", "ETCDCTL_CACERT");
        old.put("ETCDCTL_CERT_FILE", "ETCDCTL_CERT");
        old.put("ETCDCTL_KEY_FILE", "ETCDCTL_KEY");
        old.put("ETCDCTL_PEERS", "ETCDCTL_ENDPOINTS");
        old.put("ETCDCTL_PEER", "ETCDCTL_ENDPOINTS");
        old.put("ETCDCTL_ENDPOINT", "ETCDCTL_ENDPOINTS");
        old.put("ETCDCTL_USERNAME", "ETCDCTL_USER");
        old.put("ETCDCTL_OUTPUT", "ETCDCTL_WRITE_OUT");
        old.put("ETCDCTL_TIMEOUT", "ETCDCTL_DIAL_TIMEOUT");
        old.put("ETCDCTL_TOTAL_TIMEOUT", "ETCDCTL_COMMAND_TIMEOUT");
        return old;
    }

    /** One sentence for each such variable. */
    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        OLD.forEach((name, today) -> {
            if (isSet(name)) {
                String instead = isSet(today) ? today + " is used instead" : "set " + today + " instead";
                sentences.add(name + " belongs to etcd's v2 API and is ignored: " + instead);
            }
        });
        environment.keySet().stream()
                .filter(name -> name.startsWith("ETCDCTL_") && isSet(name) && !isKnown(name))
                .sorted()
                .forEach(name -> sentences.add("unrecognized environment variable " + name + " is ignored"));
        for (SettingName name : SettingName.values()) {
            name.variable().filter(this::isSet).ifPresent(variable -> unreadable(name, variable, sentences));
        }
        return sentences;
    }

    /** Whether a variable names a cluster. Even if it is ignored, the operator does not mean the default cluster. */
    boolean namesEndpoints() {
        String endpoints = SettingName.ENDPOINTS.variable().orElseThrow();
        return isSet(endpoints)
                || OLD.entrySet().stream().anyMatch(old -> old.getValue().equals(endpoints) && isSet(old.getKey()));
    }

    private static boolean isKnown(String variable) {
        return OLD.containsKey(variable)
                || NOT_SETTINGS.contains(variable)
                || Arrays.stream(SettingName.values())
                        .anyMatch(name -> name.variable().equals(Optional.of(variable)));
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isEmpty();
    }

    private void unreadable(SettingName name, String variable, List<String> sentences) {
        String word = environment.getOrDefault(variable, "");
        try {
            name.type().parser().parse(word);
        } catch (BadValueException e) {
            SettingValue value = new SettingValue(name, word, SettingSource.environment(variable));
            sentences.add(
                    "%s=%s cannot be used: %s%s".formatted(variable, value.shown(), e.getMessage(), instead(name)));
        }
    }

    private static String instead(SettingName name) {
        return name.inPlaceOfUnreadable().map(word -> "; " + word + " is used").orElse("");
    }
}
