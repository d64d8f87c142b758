package dev.quorate.model.spec.file;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.Translation;
import dev.quorate.model.spec.DerivedOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads options of etcd, and refuses those that the version in the file does not have and those with an invalid value. */
final class OptionsReader {

    private static final String SEE_HELP = "see etcd --help for the valid values";

    private final EtcdVersion version;
    private final Translation translation;

    /** @param form the form in which members read the options */
    OptionsReader(EtcdVersion version, ConfigurationForm form) {
        this.version = version;
        this.translation = new Translation(version, form);
    }

    /** All options of {@code section}. */
    Map<Setting, String> read(Section section) {
        return read(section, setting -> DerivedOptions.of(setting).isEmpty());
    }

    /** @param allowed whether the section may set an option */
    Map<Setting, String> read(Section section, Predicate<Setting> allowed) {
        Map<Setting, String> options = new TreeMap<>();
        for (String key : section.anyKeys()) {
            Setting.ofFlag(key)
                    .ifPresentOrElse(
                            setting ->
                                    option(section, setting, allowed).ifPresent(value -> options.put(setting, value)),
                            () -> unknown(section, key));
        }
        return options;
    }

    private void unknown(Section section, String key) {
        String hint = translation
                .nearest(key)
                .map(nearest -> "did you mean " + nearest + "?")
                .orElse("use the name of an etcd flag without the leading dashes, such as heartbeat-interval");
        section.fault(key, "etcd " + version + " has no option " + key, hint);
    }

    private Optional<String> option(Section section, Setting setting, Predicate<Setting> allowed) {
        String key = setting.flag();
        Optional<String> place = DerivedOptions.of(setting);
        if (place.isPresent() && !allowed.test(setting)) {
            section.fault(
                    key,
                    key + " cannot be set as an option because it is derived from other settings",
                    "use " + place.get() + " instead");
            return Optional.empty();
        }
        return section.texts(key)
                .map(texts -> String.join(",", texts))
                .flatMap(text -> valid(section, setting, text))
                .filter(value -> setting.isUnset(value) || has(section, key, setting, value));
    }

    private static Optional<String> valid(Section section, Setting setting, String value) {
        try {
            return Optional.of(
                    NodeSettings.NONE.with(setting, value).get(setting).orElse(""));
        } catch (OperatorException refused) {
            fault(section, setting.flag(), refused.failure());
            return Optional.empty();
        }
    }

    /**
     * Whether this version has {@code setting}, which is set by {@code key} of the section. If it has another name in this
     * version, a remark says so.
     */
    boolean has(Section section, String key, Setting setting, String value) {
        List<Failure> failures = translation.take(setting, value);
        failures.forEach(failure -> fault(section, key, failure));
        translation
                .renamed(setting, value)
                .ifPresent(name -> section.remark(
                        key,
                        setting.flag() + " is named " + name + " in etcd " + version
                                + ", so the members are configured with that name",
                        "use " + name + " instead"));
        return failures.isEmpty();
    }

    private static void fault(Section section, String key, Failure failure) {
        section.fault(key, failure.what(), failure.hint() == null ? SEE_HELP : failure.hint());
    }
}
