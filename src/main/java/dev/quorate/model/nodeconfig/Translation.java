package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates options to their names in one version of etcd, and reports those that this version does not accept. */
public final class Translation {

    /** The values that turn a feature off. A version without the feature behaves that way anyway. */
    private static final Map<String, String> TURNED_OFF = Map.of("proxy", "off", "enable-v2", "false");

    private final EtcdVersion version;
    private final ConfigurationForm form;
    private final Map<Setting, String> settings = new TreeMap<>();
    private final Map<String, String> gates = new TreeMap<>();

    /** @param form the form in which etcd reads the options */
    public Translation(EtcdVersion version, ConfigurationForm form) {
        this.version = version;
        this.form = form;
    }

    /** Adds an option and returns what is wrong with it, if anything. */
    public List<Failure> take(Setting setting, String value) {
        if (setting.kind() == Setting.Kind.GATES) {
            List<Failure> failures = new ArrayList<>();
            FeatureGates.parse(value).forEach((gate, state) -> gate(gate, state).ifPresent(failures::add));
            return failures;
        }
        if (!setting.knownTo(version) && value.equals(TURNED_OFF.get(setting.flag()))) {
            return List.of();
        }
        return setting
                .in(version)
                .map(name -> put(name, setting.flag(), value))
                .orElseGet(() -> Optional.of(missing(setting)))
                .stream()
                .toList();
    }

    private Optional<Failure> gate(String gate, String value) {
        OptionName name = new OptionName(Setting.FEATURE_GATES, Optional.of(gate));
        if (Setting.table().gates(version).contains(gate)) {
            return put(name, gate, value);
        }
        return Setting.predecessor(name, version)
                .map(before -> put(before, gate, value))
                .orElseGet(() -> Optional.of(missing(gate)));
    }

    private Optional<Failure> put(OptionName name, String written, String value) {
        if (form == ConfigurationForm.YAML_FILE
                && name.setting().keyIn(version, value).isEmpty()) {
            return failure(
                    "etcd " + version + " cannot read " + written + " from a configuration file",
                    "remove the option, or change the form of the configuration to environment or flags");
        }
        String before = keep(name, value);
        return before == null || before.equals(value)
                ? Optional.empty()
                : failure(
                        name.option(value) + " is set twice under different names, to " + before + " and to " + value,
                        "remove one of them");
    }

    private @Nullable String keep(OptionName name, String value) {
        return name.gate().isPresent()
                ? gates.putIfAbsent(name.gate().get(), value)
                : settings.putIfAbsent(name.setting(), value);
    }

    private Failure missing(Setting setting) {
        return new Failure(
                "etcd " + version + " has no option " + setting.flag() + ": "
                        + setting.releases().beside(version),
                "remove the option, or use another version of etcd",
                ExitCode.BAD_FEATURE);
    }

    private Failure missing(String gate) {
        String hint = Nearest.to(gate, Setting.table().gates(version))
                .map(nearest -> "did you mean " + nearest + "?")
                .orElse("remove the feature gate, or use another version of etcd");
        return new Failure("etcd " + version + " has no feature gate " + gate, hint, ExitCode.BAD_FEATURE);
    }

    private static Optional<Failure> failure(String what, String hint) {
        return Optional.of(new Failure(what, hint, ExitCode.BAD_FEATURE));
    }

    /**
     * The name of {@code setting} in this version, if it differs. If the option is now a feature gate, the name includes
     * {@code value}.
     */
    public Optional<String> renamed(Setting setting, String value) {
        return setting.in(version)
                .filter(name -> !name.setting().equals(setting))
                .map(name -> name.option(value));
    }

    /** The option that an unknown {@code flag} was probably meant to be, under its name in this version. */
    public Optional<String> nearest(String flag) {
        return new EtcdOptions(Optional.of(version)).nearest(flag).map(name -> name.option("true"));
    }

    /** The added options under their names in this version. */
    Map<Setting, String> settings() {
        Map<Setting, String> all = new TreeMap<>(settings);
        if (!gates.isEmpty()) {
            all.put(Setting.FEATURE_GATES, FeatureGates.format(gates));
        }
        return all;
    }
}
