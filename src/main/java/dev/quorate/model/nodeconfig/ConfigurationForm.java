package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Path;
import java.util.List;

/** Where etcd reads its options from. Each member uses exactly one form. */
public enum ConfigurationForm {
    /** {@code etcd --config-file PATH}; etcd then ignores flags and environment variables. */
    YAML_FILE,
    /** Environment variables in a file, usually read by systemd when it starts etcd. */
    ENVIRONMENT_FILE,
    /** On the command line; there is no file. */
    FLAGS;

    /**
     * The settings written in this form.
     *
     * @throws dev.quorate.base.failure.OperatorException if an etcd of {@code version} lacks one of them
     */
    public String render(NodeSettings settings, EtcdVersion version) {
        NodeSettings named = settings.namedFor(version, this);
        return switch (this) {
            case YAML_FILE -> YamlConfiguration.of(named, version);
            case ENVIRONMENT_FILE -> EnvironmentConfiguration.of(named);
            case FLAGS -> String.join("\n", FlagConfiguration.of(named)) + "\n";
        };
    }

    /** The arguments of {@code etcd} if this form is written to {@code file}. */
    public List<String> arguments(NodeSettings settings, EtcdVersion version, Path file) {
        return switch (this) {
            case YAML_FILE -> List.of("--config-file", file.toString());
            case ENVIRONMENT_FILE -> List.of();
            case FLAGS -> FlagConfiguration.of(settings.namedFor(version, this));
        };
    }
}
