package dev.quorate.adapter.remote.local;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The local machine, or a directory on it that acts as a host: a sandbox has one such directory per member. */
public final class LocalHost implements Host {

    private final String name;
    private final Path root;
    private final Services services;
    private @Nullable HostFacts facts;

    public LocalHost(String name, Services services) {
        this(name, Path.of("/"), services);
    }

    /** @param root the directory that acts as the root of the host; everything outside belongs to the machine itself */
    public LocalHost(String name, Path root, Services services) {
        this.name = name;
        this.root = root;
        this.services = services;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        return new LocalCommand(name, checked(command)).run();
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return new LocalCommand(name, checked(command)).stream(output);
    }

    /** Refuses a command that changes something but does not name the root directory: it would change the machine itself. */
    private ShellCommand checked(ShellCommand command) {
        boolean changes = command.access() != ShellCommand.Access.READS && root.getParent() != null;
        if (changes && command.words().stream().noneMatch(word -> word.contains(root.toString()))) {
            throw new IllegalStateException("'%s' does not name %s, which is all of %s".formatted(command, root, name));
        }
        return command;
    }

    @Override
    public Path root() {
        return root;
    }

    @Override
    public HostFiles files() {
        return new LocalFiles(name, root);
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public synchronized HostFacts facts() throws InterruptedException {
        if (facts == null) {
            facts = HostFacts.of(this);
        }
        return facts;
    }
}
