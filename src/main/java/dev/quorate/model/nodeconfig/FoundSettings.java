package dev.quorate.model.nodeconfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings found in an existing configuration.
 *
 * @param form the form it is written in
 * @param others all other options and variables in it, by their names as written
 * @param faults what is wrong with it, one sentence each
 * @param refusals the faults that keep etcd from starting
 * @param keeper what runs the etcd, if systemd does not run it directly
 */
public record FoundSettings(
        ConfigurationForm form,
        NodeSettings settings,
        Map<String, String> others,
        List<String> faults,
        Set<String> refusals,
        Optional<ProcessManager> keeper) {

    public FoundSettings {
        others = Collections.unmodifiableMap(new LinkedHashMap<>(others));
        faults = List.copyOf(faults);
        refusals = Set.copyOf(refusals);
    }

    static FoundSettings none(ConfigurationForm form) {
        return new FoundSettings(form, NodeSettings.NONE, Map.of(), List.of(), Set.of(), Optional.empty());
    }

    /**
     * The name of the member. If the name has a specifier that only its host can expand, the name is taken from the entry of
     * {@code initial-cluster} with the member's URL.
     */
    public Optional<String> member() {
        Optional<String> name = settings.get(Setting.NAME);
        return name.filter(each -> each.indexOf('%') < 0)
                .or(() -> name.flatMap(each -> advertisedEntry()))
                .or(() -> name);
    }

    /** The name in {@code initial-cluster} that has a URL this member advertises. */
    public Optional<String> advertisedEntry() {
        List<String> advertised = settings.list(Setting.INITIAL_ADVERTISE_PEER_URLS);
        return settings.list(Setting.INITIAL_CLUSTER).stream()
                .filter(entry -> entry.indexOf('=') > 0)
                .filter(entry -> advertised.contains(
                        entry.substring(entry.indexOf('=') + 1).strip()))
                .map(entry -> entry.substring(0, entry.indexOf('=')).strip())
                .findFirst();
    }

    /** These settings and {@code weaker}; if both set an option, the value from these is used. */
    FoundSettings over(FoundSettings weaker) {
        return joined(weaker, form, weaker.settings.withAll(settings.values()));
    }

    /** {@code weaker} with the faults and unknown options of these settings added. */
    FoundSettings faultsOver(FoundSettings weaker) {
        return joined(weaker, weaker.form, weaker.settings);
    }

    private FoundSettings joined(FoundSettings weaker, ConfigurationForm newForm, NodeSettings newSettings) {
        Map<String, String> all = new LinkedHashMap<>(weaker.others);
        all.putAll(others);
        Set<String> both = new HashSet<>(refusals);
        both.addAll(weaker.refusals);
        return new FoundSettings(newForm, newSettings, all, weaker.faults, both, keeper).withFaults(faults);
    }

    FoundSettings withFaults(List<String> more) {
        List<String> all = new ArrayList<>(faults);
        all.addAll(more);
        return new FoundSettings(form, settings, others, all, refusals, keeper);
    }

    /** These settings with more faults, all of which keep etcd from starting. */
    FoundSettings withRefusals(List<String> more) {
        Set<String> all = new HashSet<>(refusals);
        all.addAll(more);
        return new FoundSettings(form, settings, others, faults, all, keeper).withFaults(more);
    }

    /** etcd gets what a script computes, and not the expression that a fault quotes. */
    FoundSettings withoutFaultsOfComputedValues() {
        List<String> certain =
                faults.stream().filter(fault -> !ShellWords.isComputed(fault)).toList();
        Set<String> refused = new HashSet<>(refusals);
        refused.retainAll(certain);
        return new FoundSettings(form, settings, others, certain, refused, keeper);
    }

    /** These settings with one more fault. */
    public FoundSettings withFault(String fault) {
        return withFaults(List.of(fault));
    }

    FoundSettings keptBy(ProcessManager newKeeper) {
        return new FoundSettings(form, settings, others, faults, refusals, Optional.of(newKeeper));
    }

    /** The first two refusals or, if there are none, other faults. A value with an open quote has the rest of its file, which may be secret. */
    public List<String> worstFaults() {
        return faults.stream()
                .filter(fault -> refusals.isEmpty() || refusals.contains(fault))
                .limit(2)
                .map(fault -> fault.replaceFirst("(?s)\\R.*", "... continues on the next line"))
                .toList();
    }
}
