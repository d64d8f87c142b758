package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One start of etcd on the host of a member, as the member's user and with its form of configuration, but with
 * {@link TrialSettings} in a temporary directory.
 *
 * @param program the etcd to start
 * @param certificates the files that are not on the host yet; the trial gets its own copies
 */
record TrialRun(Node node, Path program, List<NodeFile> certificates) {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ShellScript MAKE_DIRECTORY = new ShellScript(
            "create a temporary directory", "mkdir -p -- \"$1\" && mktemp -d \"$1/quorate-trial.XXXXXX\"");
    private static final ShellScript START = ShellScript.file("trial-start", "start etcd on scratch data");
    private static final int EXITED = 3;
    private static final Path CONFIGURATION = Path.of("./configuration");

    /** How a trial has ended. */
    sealed interface Result {

        record Started() implements Result {}

        /** @param reason in the words of etcd */
        record Exited(String reason) implements Result {}

        record Unknown(String reason) implements Result {}
    }

    Result run() throws InterruptedException {
        Optional<FileAccess.Owner> owner = DataOwner.of(node).owner();
        CommandResult made = node.run(MAKE_DIRECTORY.changes(node.host().root().resolve("var/tmp")));
        if (!made.succeeded()) {
            return unknown(made);
        }
        Path directory = Path.of(made.text().strip());
        try {
            node.files().writeAll(files(directory));
        } catch (OperatorException e) {
            node.files().delete(directory);
            return new Result.Unknown(e.failure().what());
        }
        CommandResult result = node.run(START.changes(
                        directory,
                        owner.map(FileAccess.Owner::user).orElse(""),
                        owner.map(FileAccess.Owner::group).orElse(""),
                        LIMIT.toSeconds())
                .within(LIMIT.multipliedBy(2)));
        if (result.status() == EXITED) {
            return new Result.Exited(LogReason.of(result.lines()));
        }
        return result.succeeded() ? new Result.Started() : unknown(result);
    }

    private static Result unknown(CommandResult failed) {
        return new Result.Unknown(failed.errorText().strip());
    }

    private List<NewFile> files(Path directory) {
        List<NewFile> files = new ArrayList<>();
        Map<Setting, String> values =
                new TreeMap<>(TrialSettings.of(node.settings()).values());
        for (NodeFile file : certificates) {
            if (values.containsValue(file.target().toString())) {
                Path copy = directory.resolve(files.size() + "-" + file.target().getFileName());
                values.replaceAll((_, value) -> value.equals(file.target().toString()) ? copy.toString() : value);
                files.add(new NewFile(copy, OperatorFiles.read(file.source()), FileAccess.PRIVATE));
            }
        }
        var configuration =
                new Node.Configuration(node.configuration().form(), CONFIGURATION, new NodeSettings(values));
        String settings = configuration.form().render(configuration.settings(), node.version());
        files.add(text(directory.resolve(CONFIGURATION).normalize(), settings));
        files.add(text(directory.resolve("start"), script(configuration)));
        return files;
    }

    private String script(Node.Configuration configuration) {
        String environment = configuration.form() == ConfigurationForm.ENVIRONMENT_FILE
                ? "set -a\n. %s\nset +a\n".formatted(CONFIGURATION)
                : "";
        String command = configuration.command(new InstalledEtcd(program, node.version())).stream()
                .map(ShellCommand::quote)
                .collect(Collectors.joining(" "));
        return environment + "exec " + command + "\n";
    }

    private static NewFile text(Path path, String content) {
        return new NewFile(path, content.getBytes(StandardCharsets.UTF_8), FileAccess.PRIVATE);
    }
}
