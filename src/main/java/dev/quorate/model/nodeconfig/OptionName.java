package dev.quorate.model.nodeconfig;

import java.util.Optional;

/**
 * The name of an option in a particular version of etcd.
 *
 * @param gate the name of the feature gate, if the option is one of those in {@code feature-gates}
 */
record OptionName(Setting setting, Optional<String> gate) {

    static OptionName of(Setting setting) {
        return new OptionName(setting, Optional.empty());
    }

    /** For example {@code --corrupt-check-time} or {@code --feature-gates with LeaseCheckpoint}. */
    String flag() {
        return "--" + setting.flag() + withGate();
    }

    String variable() {
        return setting.variable() + withGate();
    }

    /** The key in a configuration file, without its section. */
    String key() {
        return setting.yamlKey() + withGate();
    }

    private String withGate() {
        return gate.map(name -> " with " + name).orElse("");
    }

    /** The option as written in a cluster file; a feature gate includes {@code value}. */
    String option(String value) {
        return setting.flag() + gate.map(name -> ": " + name + "=" + value).orElse("");
    }
}
