package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.admin.cluster.lint.NameResolver;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands on cluster files in memory, on a home of their own. */
final class ClusterConsole {

    static final String TOKEN = "kX2vTq8LmZ4wRb7NcY1s";

    private final List<CommandSpec> commands = new ArrayList<>();
    private final FakeHost local = new FakeHost("this machine");
    private final Map<String, EtcdSettings> saved = new LinkedHashMap<>();
    private final Path home;

    ClusterConsole(Path directory) {
        home = directory;
        StateDirectory quorateHome = new StateDirectory(directory);
        SessionResolver resolver = new SessionResolver(Map.of(), new ContextStore(quorateHome));
        Sessions sessions = new Sessions(resolver.forOneLine());
        for (CommandGroup group : List.of(
                new ClusterFileCommands(
                        new ClusterChoice(quorateHome, sessions),
                        new NewCluster(new ClusterFiles(quorateHome.clusters()), () -> TOKEN),
                        NameResolver.OFF),
                new ClusterExchangeCommands(
                        quorateHome,
                        new ClusterChoice(quorateHome, sessions),
                        new NewCluster(new ClusterFiles(quorateHome.clusters()), () -> TOKEN),
                        new ClusterImport(local),
                        cluster -> Optional.ofNullable(saved.get(cluster))))) {
            commands.addAll(group.commands());
        }
    }

    /** Saves how {@code cluster}, which others built, is reached. */
    void adopted(String cluster, EtcdSettings way) throws IOException {
        ClusterDirectory kept = new ClusterDirectory(home.resolve("clusters").resolve(cluster));
        Files.createDirectories(kept.state(StateFile.ADOPTED).path().getParent());
        Files.writeString(kept.state(StateFile.ADOPTED).path(), cluster);
        Files.writeString(kept.state(StateFile.JOINED).path(), "");
        saved.put(cluster, way);
    }

    /** The machine at hand. */
    FakeHost local() {
        return local;
    }

    Path file(String cluster) {
        return home.resolve("clusters").resolve(cluster).resolve("cluster.yaml");
    }

    FakeInvocation prepare(String... words) {
        return prepare(OutputFormat.SIMPLE, words);
    }

    FakeInvocation prepare(OutputFormat format, String... words) {
        Values values = Lines.bind(commands, List.of(words));
        return new FakeInvocation(values, format);
    }

    FakeInvocation run(String... words) throws Exception {
        return run(prepare(words));
    }

    FakeInvocation run(FakeInvocation invocation) throws Exception {
        invocation.command().handler().run(invocation);
        return invocation;
    }
}
