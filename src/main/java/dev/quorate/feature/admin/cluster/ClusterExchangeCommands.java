package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.source.ImportFormats;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code cluster import} and {@code cluster export}: exchange members and settings with other tools. */
public record ClusterExchangeCommands(
        StateDirectory stateDirectory,
        ClusterChoice choice,
        NewCluster newCluster,
        ClusterImport importing,
        SavedConnection wayIn)
        implements CommandGroup {

    private static final String GROUP = "Cluster";
    static final Argument<String> NEW_NAME =
            Argument.required("name", ValueTypes.TEXT.named("name"), "name of the cluster");
    static final Argument<Optional<String>> SOURCE = Argument.optional(
            "source",
            ValueTypes.TEXT.named("file").completing(CompletionKind.FILE),
            "an inventory, a member's configuration file, or a directory of such files; - for standard input");
    static final Flag<Optional<ImportFormats.Kind>> KIND =
            Flag.optional("as", ValueTypes.choice(ImportFormats.Kind.class), "source format (default: detected)");
    static final Flag<Boolean> HCLOUD = Flag.bool("hcloud", "gets the list of servers from hcloud");
    static final Flag<Optional<String>> SELECTOR = Flag.optional(
            "selector", ValueTypes.TEXT.named("label=value"), "gets the servers that have these labels from hcloud");
    static final Flag<Optional<String>> ANSIBLE_GROUP = Flag.optional(
            "group",
            ValueTypes.TEXT.named("group"),
            "group in the Ansible inventory (default: etcd, if that group exists)");
    private static final Flag<Optional<String>> CERTIFICATE = Flag.optional(
            "certificate",
            ValueTypes.TEXT.named("name").completing(CompletionKind.CERTIFICATE),
            "for patroni and vault: the application's certificate in the PKI (default: patroni or vault)");
    private static final ValueType<Export> EXPORT = ValueTypes.choice(Export.class);
    private static final Argument<Export> WHAT = Argument.required("format", EXPORT, "format to export");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named(
                                "cluster import",
                                "Creates a cluster file from an inventory or from the members' configuration files")
                        .group(GROUP)
                        .details(ClusterHelp.IMPORT)
                        .arguments(NEW_NAME, SOURCE)
                        .flags(
                                KIND,
                                ANSIBLE_GROUP,
                                HCLOUD,
                                SELECTOR,
                                ClusterFlags.LIKE,
                                ClusterFlags.ETCD_VERSION,
                                ClusterFlags.SSH_USER,
                                ClusterFlags.IDENTITY,
                                ClusterChoice.FILE,
                                ClusterFlags.FORCE,
                                ClusterFlags.PRINT)
                        .runs(this::importHosts),
                CommandSpec.named(
                                "cluster export",
                                "Exports a cluster's settings for Patroni, Vault, kubeadm, Ansible, ssh or a shell")
                        .group(GROUP)
                        .details(ClusterHelp.EXPORT)
                        .arguments(WHAT, ClusterChoice.NAME)
                        .flags(ClusterChoice.FILE, CERTIFICATE)
                        .runs(this::export));
    }

    private void importHosts(Invocation invocation) throws IOException, InterruptedException {
        String name = invocation.get(NEW_NAME);
        newCluster.requireFree(invocation, name);
        ClusterImport.Result imported = importing.read(invocation, newCluster);
        imported.remarks().forEach(invocation::note);
        newCluster.write(
                invocation,
                imported.spec(),
                "The cluster " + name + ".\nIts members were imported from " + ClusterImport.origin(invocation) + ".");
        if (!invocation.get(ClusterFlags.PRINT)) {
            invocation.note("next: run 'cluster lint " + name + "', then 'cluster plan " + name + "'");
        }
    }

    private void export(Invocation invocation) throws IOException {
        ClusterSpec spec = choice.read(invocation).spec();
        MemberOwner.require(OwnerTask.EXPORT, spec);
        ClusterDirectory kept = new ClusterDirectory(stateDirectory.cluster(spec.name()));
        PkiStore store = PkiStore.at(kept.pki(), Clock.systemUTC());
        Supplier<EtcdSettings.Tls> tls =
                () -> ClientSettings.of(spec, kept, store, wayIn).tls();
        Export.Result result = invocation.get(WHAT).write(spec, tls, store, invocation.get(CERTIFICATE));
        invocation.output().write(result.text().getBytes(StandardCharsets.UTF_8));
        invocation.output().flush();
        result.notes().forEach(invocation::note);
    }
}
