package dev.quorate.diagnosis.settings;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingDefaults;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.DerivedOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All values that are known of the settings of one member.
 *
 * @param complete whether a setting without an entry is known to have its default
 * @param problem why its host could not be read; empty if it could, or was not asked
 * @param faults what was wrong with its process when its settings were read
 */
public record ObservedSettings(
        String member,
        EtcdVersion version,
        List<SettingEntry> entries,
        Coverage complete,
        String problem,
        List<HostFact> faults) {

    /** No URL at all is the default, which is localhost too. */
    private static final String LOCAL_URLS = "(https?://(localhost|127[.\\d]+|\\[::1]):\\d+,?)*";

    public static final String DEFAULT = "default";
    public static final String METRICS = "metrics";

    /** Stands for the content of a file, so it has no default. */
    public static final String TOKEN_KEY = "auth-token pub-key";

    /** The settings of which all values are known. */
    public enum Coverage {
        NONE,
        OPTIONS,
        OPTIONS_AND_ENVIRONMENT
    }

    public ObservedSettings {
        entries = List.copyOf(entries);
    }

    public ObservedSettings(
            String member, EtcdVersion version, List<SettingEntry> entries, Coverage complete, String problem) {
        this(member, version, entries, complete, problem, List.of());
    }

    public ObservedSettings with(List<SettingEntry> more) {
        return new ObservedSettings(
                member, version, Stream.concat(entries.stream(), more.stream()).toList(), complete, problem, faults);
    }

    public ObservedSettings withFaults(List<HostFact> more) {
        return new ObservedSettings(
                member,
                version,
                entries,
                complete,
                problem,
                Stream.concat(faults.stream(), more.stream()).toList());
    }

    /** With a value that etcd itself reports, which counts more than any other. */
    public ObservedSettings reporting(String setting, String value) {
        List<SettingEntry> all = new ArrayList<>(entries);
        all.replaceAll(entry -> {
            boolean expected = entry.status() == SettingEntry.Status.IN_EFFECT
                    || entry.status() == SettingEntry.Status.UNCONFIRMED;
            boolean same = entry.sameValue(value)
                    || (isDefault(entry) && isDefault(SettingEntry.inEffect(setting, METRICS, value)));
            return entry.setting().equals(setting) && expected && !same
                    ? entry.with(SettingEntry.Status.PENDING, "etcd reports another value")
                    : entry;
        });
        all.add(SettingEntry.inEffect(setting, METRICS, value));
        return new ObservedSettings(member, version, all, complete, problem, faults);
    }

    /** The value that the member runs with; empty if it is not known, or its etcd has no such setting. */
    public Optional<SettingEntry> effective(String setting) {
        boolean known =
                complete == Coverage.OPTIONS_AND_ENVIRONMENT || (complete == Coverage.OPTIONS && !isVariable(setting));
        return entries.stream()
                .filter(entry -> entry.setting().equals(setting) && entry.status() == SettingEntry.Status.IN_EFFECT)
                .findFirst()
                .or(() -> known && !setting.equals(TOKEN_KEY) ? byDefault(setting) : Optional.empty());
    }

    public Optional<SettingEntry> byDefault(String setting) {
        return SettingDefaults.of(setting, version).stream()
                .findFirst()
                .map(value -> SettingEntry.inEffect(setting, DEFAULT, value));
    }

    /** Its own addresses and paths that {@code wanted} does not have, except those that etcd reads only at its first start. */
    public List<SettingEntry> unlike(NodeSettings wanted) {
        return entries.stream()
                .filter(entry -> entry.status() == SettingEntry.Status.IN_EFFECT && !entry.isShared())
                .filter(entry -> !entry.value().matches(".*[$%*].*"))
                .filter(entry -> Setting.ofFlag(entry.setting())
                        .filter(option -> !DerivedOptions.isForBootstrap(option))
                        .filter(option -> wanted.get(option)
                                .filter(value -> entry.sameValue(value) || maybeSamePath(value, entry.value()))
                                .isEmpty())
                        .isPresent())
                .toList();
    }

    /**
     * The directory of {@code wanted} for the data or the WAL, as {@code setting=path}, if the member has another.
     *
     * @param edited whether its configuration has changed; otherwise a missing setting is a default that {@code wanted} spells out
     */
    public Optional<String> unusedDirectory(NodeSettings wanted, boolean edited) {
        return Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .filter(option -> unlike(wanted).stream()
                                .anyMatch(entry -> entry.setting().equals(option.flag()))
                        || (edited
                                && wanted.get(option).isPresent()
                                && effective(option.flag())
                                        .filter(this::isDefault)
                                        .isPresent()))
                .map(option -> option.flag() + "=" + wanted.get(option).orElse("''"))
                .findFirst();
    }

    public boolean listensOnlyLocally(String option) {
        return effective(option)
                .filter(entry -> entry.value().matches(LOCAL_URLS))
                .isPresent();
    }

    /** The value of {@code option}, if none of its URLs can be {@code url}. A name may stand for any address but localhost. */
    public Optional<SettingEntry> notListeningAt(Setting option, Endpoint url) {

        return effective(option.flag())
                .filter(entry -> Stream.of(entry.value().split(","))
                        .filter(own -> own.startsWith("http"))
                        .map(Endpoint::new)
                        .noneMatch(own -> own.fault().isPresent()
                                || url.fault().isPresent()
                                || (own.port() == url.port()
                                        && (own.host().equals(url.host())
                                                || own.host().matches("[\\[\\]0.:]*")
                                                || (url.hasName() && !LoopbackRule.isLocal(own))))));
    }

    /** A path can be relative, or below the directory that stands for the host of a process. */
    private static boolean maybeSamePath(String wanted, String found) {
        return found.equals(wanted + "/")
                || wanted.endsWith("/" + found)
                || (wanted.startsWith("/") && found.endsWith(wanted));
    }

    static boolean isVariable(String setting) {
        return setting.equals(setting.toUpperCase(Locale.ROOT));
    }

    public boolean isDefault(SettingEntry entry) {
        return SettingDefaults.of(entry.setting(), version).stream().anyMatch(entry::sameValue);
    }

    boolean agrees(SettingEntry one, SettingEntry other) {
        return one.sameValue(other.value()) || (isDefault(one) && isDefault(other));
    }
}
