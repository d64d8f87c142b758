package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointList;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.session.SettingName.Part;
import dev.quorate.session.SettingSource.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the value that the operator has given to a setting, in the layers of a session or in the environment. */
record GivenSettings(Map<String, String> environment) {

    /** The strongest value. That of a confined setting counts only if it was given for the endpoints that are now in effect. */
    Optional<SettingValue> find(SettingName name, SettingLayers layers) {
        return all(name, layers)
                .filter(value -> !layers.confined().contains(name) || isForEndpoints(value, layers))
                .findFirst();
    }

    /** Whether {@code name} has a value that {@link #find} passes over. */
    boolean isWithheld(SettingName name, SettingLayers layers) {
        return !find(name, layers).equals(all(name, layers).findFirst());
    }

    boolean meet(SettingLayers one, SettingLayers other) {
        return !Collections.disjoint(addresses(one, Kind.FLAG), addresses(other, Kind.FLAG));
    }

    /** A login in an environment that names no cluster is meant for any. */
    private boolean isForEndpoints(SettingValue value, SettingLayers layers) {
        Kind source = value.source().kind();
        return (source == Kind.ENVIRONMENT && place(layers, source).isEmpty())
                || !Collections.disjoint(addresses(layers, source), addresses(layers, Kind.FLAG));
    }

    /** The addresses according to {@code strongest} and the sources below it. Pods of different StatefulSets can have the same names. */
    private List<String> addresses(SettingLayers layers, Kind strongest) {
        String route =
                find(SettingName.STATEFULSET, layers).map(SettingValue::word).orElse("");
        String place = place(layers, strongest)
                .map(SettingValue::word)
                .or(SettingName.ENDPOINTS::fallback)
                .orElseThrow();
        return Stream.of(EndpointList.shown(place).split(","))
                .map(endpoint -> route + " " + new Endpoint(endpoint).authority())
                .toList();
    }

    /** The endpoints, or the domain that lists them. */
    private Optional<SettingValue> place(SettingLayers layers, Kind strongest) {
        return Stream.of(SettingName.DISCOVERY_SRV, SettingName.ENDPOINTS)
                .flatMap(name -> all(name, layers))
                .filter(value ->
                        !value.word().isEmpty() && value.source().kind().compareTo(strongest) >= 0)
                .min(Comparator.comparing(value -> value.source().kind()));
    }

    /** The strongest first. */
    private Stream<SettingValue> all(SettingName name, SettingLayers layers) {
        return Stream.of(
                        layers.line().find(name).map(word -> new SettingValue(name, word, SettingSource.flag(name))),
                        layers.set().find(name).map(word -> new SettingValue(name, word, SettingSource.set(name))),
                        layers.base()
                                .flatMap(base -> base.values()
                                        .find(name)
                                        .map(word -> new SettingValue(name, word, SettingSource.context(base.name())))),
                        fromEnvironment(name, layers))
                .flatMap(Optional::stream);
    }

    private Optional<SettingValue> fromEnvironment(SettingName name, SettingLayers layers) {
        if (name.part() == Part.CONNECTION && layers.closedToEnvironment()) {
            return Optional.empty();
        }
        return name.variable()
                .filter(variable -> !variable(variable).isEmpty())
                .flatMap(variable -> valueOf(name, variable));
    }

    /** The value of a variable. An invalid one is not an error here: it was reported at the start. */
    private Optional<SettingValue> valueOf(SettingName name, String variable) {
        String word = variable(variable);
        SettingSource source = SettingSource.environment(variable);
        try {
            name.type().parser().parse(word);
            return Optional.of(new SettingValue(name, word, source));
        } catch (BadValueException e) {
            return name == SettingName.ENDPOINTS
                    ? Optional.of(new SettingValue(name, word, source))
                    : name.inPlaceOfUnreadable().map(safe -> new SettingValue(name, safe, source));
        }
    }

    String variable(String name) {
        return environment.getOrDefault(name, "");
    }
}
