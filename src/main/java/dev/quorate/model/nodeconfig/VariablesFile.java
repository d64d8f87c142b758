package dev.quorate.model.nodeconfig;

import java.nio.file.Path;

/**
 * A file of variables that is read before etcd starts.
 *
 * @param reader the program that reads it, which determines the syntax
 */
record VariablesFile(Path path, Reader reader) {

    /** The programs that read files of {@code NAME=value} lines. Each has its own rules for quotes and comments. */
    enum Reader {
        SYSTEMD {
            @Override
            ConfigurationVariables read(String text) {
                return SystemdVariables.of(text);
            }
        },
        SHELL {
            @Override
            ConfigurationVariables read(String text) {
                return ShellVariables.of(text);
            }
        },
        DOCKER {
            @Override
            ConfigurationVariables read(String text) {
                return DockerVariables.of(text);
            }
        };

        abstract ConfigurationVariables read(String text);
    }
}
