package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** {@code kube ls|get|masterleases}. */
record KubeCommands(Connections connections, Supplier<ClusterPast> past) implements CommandGroup {
    static final String GROUP = "Kubernetes";

    private static final Argument<Optional<String>> RESOURCE = Argument.optional(
            "resource",
            ValueTypes.TEXT.completing(CompletionKind.KUBE_RESOURCE),
            "a resource name as in kubectl, such as pods, deploy or widgets.example.com");
    private static final Argument<String> OBJECT = Argument.required(
            "resource/name", ValueTypes.TEXT.completing(CompletionKind.KUBE_OBJECT), "the object, such as pods/web");
    static final Argument<Optional<String>> NAME = Argument.optional(
            "name",
            ValueTypes.TEXT.completing(CompletionKind.KUBE_OBJECT),
            "the name of the object, if the previous argument is only a resource");
    static final Flag<Optional<String>> NAMESPACE = Flag.optional(
                    "namespace",
                    ValueTypes.TEXT.named("name").completing(CompletionKind.KUBE_NAMESPACE),
                    "namespace of the objects")
            .shortName('n');
    private static final Flag<Boolean> ALL = Flag.bool(
                    "all-namespaces", "accepted for compatibility with kubectl; this is the default")
            .shortName('A')
            .hide();
    static final Flag<String> PREFIX = Flag.value(
            "etcd-prefix", ValueTypes.KEY.named("prefix"), KubeValue.REGISTRY, "the API server's --etcd-prefix");
    private static final Flag<Long> REVISION = Flag.value(
            "rev",
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION),
            0L,
            "the revision to read; 0 means the current revision");
    private static final Flag<Optional<KubeObjectView.Output>> OUTPUT = Flag.optional(
                    "output", ValueTypes.choice(KubeObjectView.Output.class), "format, as in kubectl (default yaml)")
            .shortName('o');
    private static final Flag<Boolean> SECRETS = Flag.bool("show-secrets", "show the data and annotations of a secret");
    private static final Flag<Boolean> MANAGED = Flag.bool("show-managed-fields", "show metadata.managedFields");

    private static final Flag<Optional<String>> SNAPSHOT = Flag.optional(
            "snapshot",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "read this snapshot or continuous backup instead of the cluster");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("kube ls", "Lists the Kubernetes resources with their sizes, or the objects of one resource")
                        .longRunning()
                        .details("""
                                Works without an API server and without quorum. The command reads every object that it counts. On a very large database, tree /registry/ gives a faster estimate.

                                  kube ls
                                  kube ls pods -n shop
                                  kube ls configmaps | sort size desc | head 10
                                """)
                        .arguments(RESOURCE)
                        .flags(NAMESPACE, ALL, REVISION, SNAPSHOT, PREFIX)
                        .runs(this::list),
                command("kube get", "Shows a Kubernetes object as YAML")
                        .details("""
                                Works without an API server and without quorum. The object is shown as it is stored, in the API version in which it was written. Without -n, the namespace is default. Secrets are masked. With --snapshot, the fields that the API server sets are omitted, so that kubectl apply accepts the output.

                                  kube get pods/web -n shop
                                  kube get deploy/web -n shop --snapshot backup.db > web.yaml
                                  kube get node node1 -o json
                                  kube get secrets/db -n shop --show-secrets
                                """)
                        .arguments(OBJECT, NAME)
                        .flags(NAMESPACE, OUTPUT, SECRETS, MANAGED, REVISION, SNAPSHOT, PREFIX)
                        .inScripts(line -> wanted(line.get(OBJECT), line))
                        .runs(this::get),
                command("kube masterleases", "Lists the registered API servers and finds stale ones")
                        .details("""
                                A key that was copied or restored without its lease never expires. Some requests from pods then go to an API server that no longer exists. The exit status is 1 if such a key is found.

                                  kube masterleases
                                """)
                        .flags(PREFIX)
                        .runs(this::masterLeases));
    }

    private static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP).answeredByMembers();
    }

    private KubeRegistry registry(Invocation invocation) {
        return new KubeRegistry(connections.client().keys(), invocation.get(PREFIX), invocation.get(REVISION));
    }

    /** Does not connect to the cluster. */
    private void readSnapshot(Invocation invocation, String word, Consumer<KubeRegistry> reader)
            throws InterruptedException {
        Optional<Long> revision = Optional.of(invocation.get(REVISION)).filter(number -> number != 0);
        try (SnapshotPast snapshot = past.get().inSnapshots().of(word, Optional.empty(), revision, invocation::note)) {
            snapshot.file().requireUnchanged();
            try (SnapshotRanges ranges = new SnapshotRanges(snapshot, invocation.get(PREFIX))) {
                reader.accept(ranges.registry());
            }
        }
    }

    private void list(Invocation invocation) throws InterruptedException {
        if (invocation.get(SNAPSHOT).isPresent()) {
            readSnapshot(invocation, invocation.get(SNAPSHOT).get(), registry -> list(invocation, registry));
        } else {
            list(invocation, registry(invocation));
        }
    }

    private static void list(Invocation invocation, KubeRegistry registry) {
        Optional<KubeResource> resource = invocation.get(RESOURCE).map(registry::resource);
        if (resource.isEmpty()) {
            invocation.print(ResourceSizesView.of(registry, invocation.get(NAMESPACE)));
            return;
        }
        String namespace = invocation.get(NAMESPACE).map(name -> name + "/").orElse("");
        try (RangePages objects = registry.below(resource.get().path() + "/" + namespace)) {
            invocation.print(new KubeObjectsView(registry, objects.keyValues()));
        }
    }

    private void get(Invocation invocation) throws InterruptedException {
        WantedObject wanted = wanted(invocation.get(OBJECT), invocation);
        if (invocation.get(SNAPSHOT).isPresent()) {
            readSnapshot(
                    invocation,
                    invocation.get(SNAPSHOT).get(),
                    registry -> show(invocation, wanted.read(registry).forApply()));
            return;
        }
        KubeRegistry registry = registry(invocation);
        KubeObject object = new DeletionSearch(connections.client(), registry, wanted).objectOrHint();
        boolean outdated =
                registry.revision() != 0 && isYaml(invocation) && wanted.isReplacedIn(registry.atRevision(0), object);
        show(invocation, outdated ? object.withoutIdentity() : object);
    }

    private static boolean isYaml(Invocation invocation) {
        return invocation.get(OUTPUT).orElse(KubeObjectView.Output.YAML) == KubeObjectView.Output.YAML
                && invocation.format() != OutputFormat.JSON;
    }

    private static void show(Invocation invocation, KubeObject stored) {
        KubeObject object = invocation.get(SECRETS) ? stored : stored.masked();
        object = invocation.get(MANAGED) ? object : object.withoutManagedFields();
        invocation.print(
                new KubeObjectView(object.tree(), invocation.get(OUTPUT).orElse(KubeObjectView.Output.YAML)));
        object.remarks(!invocation.get(SECRETS)).forEach(invocation::note);
    }

    /** @param first the first argument of {@code values} */
    static WantedObject wanted(String first, Values values) {
        String object = first + values.get(NAME).map(name -> "/" + name).orElse("");
        List<String> words = List.of(object.split("/", -1));
        if (words.size() != 2 || words.contains("")) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    Quoting.of(object) + " does not specify both a resource and a name",
                    "specify the object as pods/NAME -n NAMESPACE; to list the names, run kube ls pods");
        }
        return new WantedObject(words.getFirst(), values.get(NAMESPACE).orElse("default"), words.getLast());
    }

    private void masterLeases(Invocation invocation) {
        MasterLeasesView leases =
                MasterLeasesView.of(registry(invocation), connections.client().leases());
        invocation.print(leases);
        leases.requireNoneStale();
    }
}
