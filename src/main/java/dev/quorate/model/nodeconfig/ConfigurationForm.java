package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Path;
import java.util.List;

/** Where etcd reads its options from. Each member uses exactly one form. */
public enum ConfigurationForm {
    /** {@code etcd --config-file PATH}; etcd then ignores flags and environment variables. */
    YAML_FILE {
        @Override
        public String render(NodeSettings settings, EtcdVersion version) {
            return YamlConfiguration.of(settings.namedFor(version, this));
        }

        @Override
        public List<String> arguments(NodeSettings settings, EtcdVersion version, Path file) {
            return List.of("--config-file", file.toString());
        }
    },
    /** Environment variables in a file, usually read by systemd when it starts etcd. */
    ENVIRONMENT_FILE {
        @Override
        public String render(NodeSettings settings, EtcdVersion version) {
            return EnvironmentConfiguration.of(settings.namedFor(version, this));
        }

        @Override
        public List<String> arguments(NodeSettings settings, EtcdVersion version, Path file) {
            return List.of();
        }
    },
    /** On the command line; there is no file. */
    FLAGS {
        @Override
        public String render(NodeSettings settings, EtcdVersion version) {
            return String.join("\n", FlagConfiguration.of(settings.namedFor(version, this))) + "\n";
        }

        @Override
        public List<String> arguments(NodeSettings settings, EtcdVersion version, Path file) {
            return FlagConfiguration.of(settings.namedFor(version, this));
        }
    };

    /**
     * The settings written in this form.
     *
     * @throws dev.quorate.base.failure.OperatorException if an etcd of {@code version} lacks one of them
     */
    public abstract String render(NodeSettings settings, EtcdVersion version);

    /** The arguments of {@code etcd} if this form is written to {@code file}. */
    public abstract List<String> arguments(NodeSettings settings, EtcdVersion version, Path file);
}
