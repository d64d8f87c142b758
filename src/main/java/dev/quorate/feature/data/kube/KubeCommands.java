package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.RangePages;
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
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.Connections;
import java.util.List;
import java.util.Optional;

/** {@code kube ls|get|masterleases}. */
final class KubeCommands implements CommandGroup {
    static final String GROUP = "Kubernetes";

    private static final Argument<Optional<String>> RESOURCE = Argument.optional(
            "resource",
            ValueTypes.TEXT.completing(CompletionKind.KUBE_RESOURCE),
            "a resource as kubectl names it: pods, deploy, widgets.example.com");
    private static final Argument<String> OBJECT = Argument.required(
            "resource/name", ValueTypes.TEXT.completing(CompletionKind.KUBE_OBJECT), "the object, such as pods/web");
    static final Argument<Optional<String>> NAME = Argument.optional(
            "name",
            ValueTypes.TEXT.completing(CompletionKind.KUBE_OBJECT),
            "its name, if only the resource is given before it");
    static final Flag<Optional<String>> NAMESPACE = Flag.optional(
                    "namespace",
                    ValueTypes.TEXT.named("name").completing(CompletionKind.KUBE_NAMESPACE),
                    "namespace of the objects")
            .shortName('n');
    private static final Flag<Boolean> ALL = Flag.bool(
                    "all-namespaces", "the default; accepted because kubectl needs it")
            .shortName('A')
            .hide();
    static final Flag<String> PREFIX = Flag.value(
            "etcd-prefix", ValueTypes.KEY.named("prefix"), KubeValue.REGISTRY, "the API server's --etcd-prefix");
    private static final Flag<Long> REVISION = Flag.value(
            "rev",
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION),
            0L,
            "the revision to read at, 0 for now");
    private static final Flag<Optional<KubeObjectView.Output>> OUTPUT = Flag.optional(
                    "output", ValueTypes.choice(KubeObjectView.Output.class), "format, as in kubectl (default yaml)")
            .shortName('o');
    private static final Flag<Boolean> SECRETS = Flag.bool("show-secrets", "show the data and annotations of a secret");
    private static final Flag<Boolean> MANAGED = Flag.bool("show-managed-fields", "show metadata.managedFields");

    private final Connections connections;

    KubeCommands(Connections connections) {
        this.connections = connections;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("kube ls", "Lists the resources of Kubernetes with their sizes, or the objects of one")
                        .alias("kube list")
                        .longRunning()
                        .details("""
                                Needs neither an API server nor a quorum. Reads every object that it counts; on a very large \
                                database, tree /registry/ gives an estimate sooner.

                                  kube ls
                                  kube ls pods -n shop
                                  kube ls configmaps | sort size desc | head 10
                                """)
                        .arguments(RESOURCE)
                        .flags(NAMESPACE, ALL, REVISION, PREFIX)
                        .runs(this::list),
                command("kube get", "Shows an object of Kubernetes as YAML")
                        .details("""
                                Needs neither an API server nor a quorum. Shows the object as it is stored, in the API version \
                                it was written in. The namespace is default unless -n is given. Secrets are masked.

                                  kube get pods/web -n shop
                                  kube get node node1 -o json
                                  kube get secrets/db -n shop --show-secrets
                                """)
                        .arguments(OBJECT, NAME)
                        .flags(NAMESPACE, OUTPUT, SECRETS, MANAGED, REVISION, PREFIX)
                        .inScripts(line -> wanted(line.get(OBJECT), line))
                        .runs(this::get),
                command("kube masterleases", "Lists the registered API servers and finds stale ones")
                        .details("""
                                A key that was copied or restored without its lease never expires, so that a part of all \
                                requests from pods goes to an API server that is gone. Ends with status 1 if there is one.

                                  kube masterleases
                                """)
                        .flags(PREFIX)
                        .runs(this::masterLeases));
    }

    private static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP).answeredByMembers();
    }

    private KubeRegistry registry(Invocation line) {
        return new KubeRegistry(connections.client().keys(), line.get(PREFIX), line.get(REVISION));
    }

    private void list(Invocation line) {
        KubeRegistry registry = registry(line);
        Optional<KubeResource> resource = line.get(RESOURCE).map(registry::resource);
        if (resource.isEmpty()) {
            line.print(ResourceSizesView.of(registry, line.get(NAMESPACE)));
            return;
        }
        String namespace = line.get(NAMESPACE).map(name -> name + "/").orElse("");
        try (RangePages objects = registry.below(resource.get().path() + "/" + namespace)) {
            line.print(new KubeObjectsView(registry, objects.keyValues()));
        }
    }

    private void get(Invocation line) throws InterruptedException {
        WantedObject wanted = wanted(line.get(OBJECT), line);
        KubeObject object = new DeletionSearch(connections.client(), registry(line), wanted).objectOrHint();
        object = line.get(SECRETS) ? object : object.masked();
        object = line.get(MANAGED) ? object : object.withoutManagedFields();
        line.print(new KubeObjectView(object.tree(), line.get(OUTPUT).orElse(KubeObjectView.Output.YAML)));
        object.remarks(!line.get(SECRETS)).forEach(line::note);
    }

    /** @param first the first argument of {@code line} */
    static WantedObject wanted(String first, Values line) {
        String object = first + line.get(NAME).map(name -> "/" + name).orElse("");
        List<String> words = List.of(object.split("/", -1));
        if (words.size() != 2 || words.contains("")) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    Quoting.of(object) + " is not a resource and a name",
                    "name it as pods/NAME -n NAMESPACE; kube ls pods lists the names");
        }
        return new WantedObject(words.getFirst(), line.get(NAMESPACE).orElse("default"), words.getLast());
    }

    private void masterLeases(Invocation line) {
        MasterLeasesView leases =
                MasterLeasesView.of(registry(line), connections.client().leases());
        line.print(leases);
        leases.requireNoneStale();
    }
}
