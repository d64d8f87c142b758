package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The smallest edit of a member's files that gives etcd the wanted settings. A setting is compared by its meaning, so
 * {@code True}, another order in a list and an older name of an option are not differences.
 *
 * @param texts the files after the edit
 * @param failed the settings for which no edit was found, each as an instruction: {@code set name to etcd1}
 */
public record ConfigurationEdit(MemberTexts texts, List<String> failed) {

    /** The values that etcd uses if these settings are not given. */
    private static final Map<Setting, String> DEFAULTS = Map.of(
            Setting.NAME,
            "default",
            Setting.INITIAL_CLUSTER_TOKEN,
            "etcd-cluster",
            Setting.INITIAL_CLUSTER_STATE,
            "new");

    public ConfigurationEdit {
        failed = List.copyOf(failed);
    }

    /**
     * The settings that a member should have.
     *
     * @param settings under the names that they have in {@code version}
     * @param ignored settings that are neither compared nor changed
     * @param kept whether a setting keeps the value that the files have, if they have one
     */
    public record Wanted(NodeSettings settings, EtcdVersion version, Set<Setting> ignored, Predicate<Setting> kept) {}

    /** @throws dev.quorate.base.failure.OperatorException if the files cannot be parsed */
    public static ConfigurationEdit of(MemberTexts texts, Wanted wanted) {
        FoundSettings written = texts.settings(Optional.empty());
        FoundSettings taken = texts.settings(Optional.of(wanted.version()));
        Map<Setting, String> found = translated(taken, wanted.version());
        Map<Setting, String> goal = new TreeMap<>(wanted.settings().values());
        translated(written, wanted.version()).forEach((setting, value) -> {
            if (wanted.kept().test(setting) && setting.knownTo(wanted.version())) {
                goal.put(setting, value);
            }
        });
        Set<Setting> differing = new TreeSet<>(found.keySet());
        differing.addAll(goal.keySet());
        differing.removeAll(wanted.ignored());
        differing.removeIf(setting ->
                !differs(setting, Optional.ofNullable(found.get(setting)), Optional.ofNullable(goal.get(setting))));
        var edit = new ConfigurationEdit(texts, List.of());
        for (Setting setting : written.settings().values().keySet()) {
            Setting name = setting.in(wanted.version()).map(OptionName::setting).orElse(setting);
            boolean renamed = !name.equals(setting) && differing.contains(name);
            if (renamed || isRefused(setting, taken)) {
                edit = edit.with(setting, Optional.empty(), wanted.version());
            }
        }
        for (Setting setting : refusedEmptyFlags(taken, wanted.version())) {
            edit = edit.edited(setting, Optional.empty(), wanted.version());
        }
        for (Setting setting : differing) {
            edit = edit.with(setting, Optional.ofNullable(goal.get(setting)), wanted.version());
        }
        return edit;
    }

    /** etcd ignores variables and keys that it does not know, but it does not start with an unknown flag. */
    private static boolean isRefused(Setting setting, FoundSettings taken) {
        return taken.settings().get(setting).isEmpty()
                && taken.others().containsKey(setting.flag())
                && taken.form() != ConfigurationForm.YAML_FILE;
    }

    /** An empty flag sets nothing, but a version that does not know it still refuses to start. */
    private static List<Setting> refusedEmptyFlags(FoundSettings taken, EtcdVersion version) {
        return Setting.all().stream()
                .filter(setting -> !setting.knownTo(version) && isRefused(setting, taken))
                .filter(setting -> setting.isUnset(taken.others().getOrDefault(setting.flag(), "")))
                .toList();
    }

    private static Map<Setting, String> translated(FoundSettings found, EtcdVersion version) {
        var translation = new Translation(version, found.form());
        Map<Setting, String> all = new TreeMap<>();
        found.settings().values().forEach((setting, value) -> {
            if (!translation.take(setting, value).isEmpty()) {
                all.put(setting, value);
            }
        });
        all.putAll(translation.settings());
        return all;
    }

    private static boolean differs(Setting setting, Optional<String> found, Optional<String> wanted) {
        boolean membership = setting.equals(Setting.INITIAL_CLUSTER) || setting.equals(Setting.INITIAL_CLUSTER_STATE);
        if (!membership && found.filter(ConfigurationEdit::isComputed).isPresent()) {
            return false;
        }
        return !meaning(setting, found).equals(meaning(setting, wanted));
    }

    /** Whether a script computes the value when it runs, so that it cannot be compared. */
    private static boolean isComputed(String value) {
        return value.contains("$(") || value.contains("`");
    }

    private static Optional<Object> meaning(Setting setting, Optional<String> value) {
        return value.or(() -> Optional.ofNullable(DEFAULTS.get(setting))).map(setting::meaning);
    }

    private ConfigurationEdit with(Setting setting, Optional<String> value, EtcdVersion version) {
        if (texts.settings(Optional.empty()).settings().get(setting).equals(value)) {
            return this;
        }
        return edited(setting, value, version);
    }

    private ConfigurationEdit edited(Setting setting, Optional<String> value, EtcdVersion version) {
        var edit = new SettingEdit(texts, setting, version);
        Optional<MemberTexts> edited = value.isPresent() ? edit.set(value.get()) : edit.remove();
        List<String> all = new ArrayList<>(failed);
        if (edited.isEmpty()) {
            all.add(value.map(text -> "set " + setting + " to " + text).orElse("remove " + setting));
        }
        return new ConfigurationEdit(edited.orElse(texts), all);
    }
}
