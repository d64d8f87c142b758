package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.MemberFiles;
import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.FileText;
import dev.quorate.model.spec.source.HcloudServers;
import dev.quorate.model.spec.source.ImportFormats;
import dev.quorate.model.spec.source.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a cluster from another tool's inventory (a file, standard input or hcloud), or from the files of its members.
 */
record ClusterImport(Host local) {

    private static final String STANDARD_INPUT = "-";
    private static final int MAX_TOLD = 10;
    private static final int MAX_LINES = 500_000;

    /**
     * The imported cluster.
     *
     * @param remarks what was left out or is wrong, one sentence each
     */
    record Result(ClusterSpec spec, List<String> remarks) {}

    /** @param newCluster adds the settings if the source contains only hosts */
    Result read(Invocation invocation, NewCluster newCluster) throws IOException, InterruptedException {
        if (asksHcloud(invocation)) {
            return hosts(
                    HcloudServers.parse(servers(invocation.get(ClusterExchangeCommands.SELECTOR))),
                    invocation,
                    newCluster);
        }
        String source = invocation
                .get(ClusterExchangeCommands.SOURCE)
                .orElseThrow(() -> noSource(invocation.get(ClusterExchangeCommands.NEW_NAME)));
        if (!source.equals(STANDARD_INPUT) && Files.isDirectory(Path.of(source))) {
            return files(new MemberFiles(Path.of(source)), invocation, newCluster);
        }
        boolean piped = source.equals(STANDARD_INPUT);
        String text = text(origin(invocation), piped ? standardInput(invocation) : bytes(Path.of(source)));
        Optional<ImportFormats.Kind> kind = invocation.get(ClusterExchangeCommands.KIND);
        if (kind.isEmpty() && MemberFiles.isOne(FileText.beginning(text))) {
            MemberFiles files = piped
                    ? new MemberFiles(Path.of("standard input"), Optional.of(text))
                    : new MemberFiles(Path.of(source));
            return files(files, invocation, newCluster);
        }
        return hosts(
                ImportFormats.read(source, text, kind, invocation.get(ClusterExchangeCommands.ANSIBLE_GROUP)),
                invocation,
                newCluster);
    }

    private static OperatorException noSource(String name) {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "no source specified",
                Files.exists(Path.of(name))
                        ? "put the name of the new cluster before the source: cluster import NAME " + name
                        : "specify a file, a directory, - for standard input, or --hcloud");
    }

    private static Result hosts(Imported imported, Invocation invocation, NewCluster newCluster) {
        String name = invocation.get(ClusterExchangeCommands.NEW_NAME);
        return new Result(
                CommonSsh.lifted(newCluster.design(invocation, name, required(origin(invocation), imported))),
                Stream.concat(imported.notes().stream(), first(imported.mistakes()).stream())
                        .toList());
    }

    /** Members' own files contain all settings, except where etcd comes from and which user logs in by SSH. */
    private static Result files(MemberFiles source, Invocation invocation, NewCluster newCluster) {
        if (invocation.get(ClusterFlags.LIKE).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--like cannot be used with " + source.source()
                            + ", because the members' files already contain their settings",
                    "run the command without --like");
        }
        SshSpec ssh = ClusterFlags.ssh(invocation);
        String name = invocation.get(ClusterExchangeCommands.NEW_NAME);
        Adoption adoption = source.adopt(name, invocation.get(ClusterFlags.ETCD_VERSION), ssh);
        return new Result(newCluster.distinct(adoption.spec()), adoption.remarks());
    }

    private static boolean asksHcloud(Values values) {
        return values.get(ClusterExchangeCommands.HCLOUD)
                || values.get(ClusterExchangeCommands.SELECTOR).isPresent();
    }

    /** The source of the members, for the heading of the file. */
    static String origin(Values values) {
        if (asksHcloud(values)) {
            return "hcloud"
                    + values.get(ClusterExchangeCommands.SELECTOR)
                            .map(labels -> ", labels " + labels)
                            .orElse("");
        }
        String source = values.get(ClusterExchangeCommands.SOURCE).orElse(STANDARD_INPUT);
        return source.equals(STANDARD_INPUT) ? "standard input" : source;
    }

    private String servers(Optional<String> selector) throws InterruptedException {
        List<Object> words = new ArrayList<>(List.of("server", "list", "-o", "json"));
        selector.ifPresent(labels -> words.addAll(List.of("--selector", labels)));
        CommandResult result = local.run(ShellCommand.reads("hcloud", words.toArray()));
        return result.orThrow().text();
    }

    /** Refuses binary data, which could otherwise pass for a table or settings. */
    private static String text(String source, byte[] bytes) {
        TextFile.lineWithNul(bytes).ifPresent(number -> {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    source + " is not UTF-8 text",
                    "line " + number
                            + " contains a NUL byte; specify an inventory, a table or the members' configuration files;"
                            + " save a spreadsheet as CSV first");
        });
        String text = FileText.of(bytes);
        if (text.lines().skip(MAX_LINES).findAny().isPresent()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    String.format(
                            Locale.ROOT, "%s has more than %,d lines, the maximum for an import", source, MAX_LINES),
                    "import only the part that lists the hosts of this cluster");
        }
        return text;
    }

    private static byte[] standardInput(Invocation invocation) {
        try {
            return SmallFile.read(invocation.input());
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read standard input: " + e.getMessage());
        }
    }

    private static byte[] bytes(Path file) {
        try {
            return SmallFile.read(file);
        } catch (NoSuchFileException e) {
            throw OperatorException.of(
                    ExitCode.IO, file + " does not exist", "specify a file or directory, or - for standard input", e);
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "cannot read " + file + ": " + e.getMessage(),
                    "specify a file, or - for standard input");
        }
    }

    /** Only the first mistakes, if there are many. */
    private static List<String> first(List<String> mistakes) {
        if (mistakes.size() <= MAX_TOLD) {
            return mistakes;
        }
        List<String> first = new ArrayList<>(mistakes.subList(0, MAX_TOLD));
        first.add("and " + (mistakes.size() - MAX_TOLD) + " more that were skipped");
        return first;
    }

    /** The imported members; fails if there are none, or if an entry for a member cannot be used. */
    private static List<NodeSpec> required(String source, Imported imported) {
        if (imported.members().isEmpty()) {
            String first = imported.mistakes().stream()
                    .findFirst()
                    .map(mistake -> ": " + mistake)
                    .orElse("");
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "no members were found in " + source + first,
                    "specify the members' files (units, environment files or YAML files), an hcloud server"
                            + " list, an Ansible inventory, or a table of \"NAME ADDRESS [HOST]\"; use --as to select the"
                            + " format and --group to select the hosts");
        }
        if (!imported.dropped().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "nothing was imported from %s because the entries of some members are unusable:\n  %s"
                            .formatted(source, String.join("\n  ", first(imported.dropped()))),
                    "correct or delete these entries; a name can contain letters, digits, '.', '_' and '-'");
        }
        return imported.members();
    }

    /** Moves SSH settings that all members share from the members to the cluster. */
    private static final class CommonSsh {

        static ClusterSpec lifted(ClusterSpec spec) {
            if (spec.members().stream().map(NodeSpec::ssh).distinct().count() != 1) {
                return spec;
            }
            SshSpec common = spec.members().getFirst().ssh();
            return spec.withMembers(spec.members().stream()
                            .map(member -> member.withSsh(SshSpec.UNSET))
                            .toList())
                    .withSsh(common.overlaidBy(spec.ssh()));
        }
    }
}
