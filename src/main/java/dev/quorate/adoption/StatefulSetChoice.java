package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.statefulset.PodUrls;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.cluster.statefulset.StatefulSetSearch;
import dev.quorate.cluster.statefulset.StatefulSetTunnels;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the StatefulSet that a command refers to, and the session that connects to it.
 *
 * @param environment of this process
 */
public record StatefulSetChoice(
        Map<String, String> environment,
        StatefulSetTunnels tunnels,
        Sessions sessions,
        SessionResolver resolver,
        EtcdClientFactory clients) {

    public static final Flag<Optional<String>> NAMESPACE = Flag.optional(
            "namespace",
            checked("namespace", StatefulSetSpec::isName),
            "the Kubernetes namespace in which etcd runs as a StatefulSet");
    public static final Flag<Optional<String>> CONTEXT = Flag.optional(
            "kube-context",
            checked("name", text -> text.matches("\\P{C}+")),
            "with --namespace: the context of kubectl (default: its current context)");
    public static final Flag<Optional<String>> KUBECONFIG = Flag.optional(
            "kubeconfig", ValueTypes.FILE, "with --namespace: the kubeconfig file (default: that of kubectl)");
    public static final Flag<Optional<String>> NAME = Flag.optional(
            "statefulset",
            checked("name", StatefulSetSpec::isName),
            "with --namespace: the StatefulSet, if several run etcd");
    public static final Flag<Optional<String>> HELPER_IMAGE = Flag.optional(
            "helper-image",
            checked("image", StatefulSetSpec::isImage),
            "for a StatefulSet: an image with busybox or similar tools, for temporary pods (default: "
                    + StatefulSetSpec.DEFAULT_HELPER_IMAGE + ")");

    private static ValueType<String> checked(String name, Predicate<String> valid) {
        return ValueType.of(name, word -> {
            if (!valid.test(word)) {
                throw new BadValueException("must be a valid " + name + " in Kubernetes");
            }
            return word;
        });
    }

    /** @param session has the connection options of the command, and no others unless it was connected to this StatefulSet before */
    public record Chosen(StatefulSetDefinition definition, Session session) {}

    /** The StatefulSet in the namespace of the command; empty if the command has no namespace. */
    public Optional<Chosen> inNamespace(Values values) throws InterruptedException {
        Optional<String> namespace = values.get(NAMESPACE);
        if (namespace.isEmpty()) {
            for (Flag<Optional<String>> flag : List.of(CONTEXT, KUBECONFIG, NAME)) {
                if (values.get(flag).isPresent()) {
                    throw needsNamespace(flag);
                }
            }
            return Optional.empty();
        }
        if (sessions.current().layers().line().has(SettingName.ENDPOINTS)) {
            throw conflict("--endpoints");
        }
        Kubectl kubectl = Kubectl.pinned(kubeconfig(values), values.get(CONTEXT), namespace.get());
        StatefulSetDefinition found = new StatefulSetSearch(kubectl).find(values.get(NAME));
        tunnels.use(found);
        return Optional.of(new Chosen(found, sessionFor(found)));
    }

    /** Like {@link #inNamespace}, with the helper image of the command. Without a namespace, it is the StatefulSet of {@code route}. */
    public Optional<Chosen> find(Values values, Optional<String> route) throws InterruptedException {
        Optional<Chosen> found = inNamespace(values);
        if (found.isEmpty() && route.isPresent()) {
            StatefulSetDefinition definition = tunnels.definition(route.get());
            found = Optional.of(new Chosen(
                    definition,
                    route.equals(sessions.current().etcd().route()) ? sessions.current() : sessionFor(definition)));
        }
        Optional<String> image = values.get(HELPER_IMAGE);
        if (image.isEmpty()) {
            return found;
        }
        Chosen chosen = found.orElseThrow(() -> needsNamespace(HELPER_IMAGE));
        return Optional.of(new Chosen(chosen.definition().withHelperImage(image.get()), chosen.session()));
    }

    /** The route of the session; empty if {@code --endpoints} may lead elsewhere. */
    public Optional<String> routeInUse() {
        Session session = sessions.current();
        return session.layers().line().has(SettingName.ENDPOINTS)
                ? Optional.empty()
                : session.etcd().route();
    }

    private Session sessionFor(StatefulSetDefinition definition) {
        SettingValues line = sessions.current().layers().line();
        PodUrls urls = new PodUrls(definition);
        SettingValues connection = line.only(SettingName.Part.CONNECTION)
                .with(
                        SettingName.ENDPOINTS,
                        urls.endpoints().stream().map(Endpoint::text).collect(Collectors.joining(",")))
                .with(SettingName.STATEFULSET, definition.spec().route());
        if (urls.hasAutomaticTls()) {
            connection = connection.with(SettingName.INSECURE_SKIP_TLS_VERIFY, "true");
        }
        return resolver.connectedTo(sessions.standing(), connection);
    }

    /** The session of {@code chosen} with the other options of the command, such as its timeouts. */
    public Session forCommand(Chosen chosen) {
        return resolver.overlay(
                chosen.session(), sessions.current().layers().line().without(SettingName.CONTEXT));
    }

    /** What the cluster file of {@code chosen} says. Nothing is written. */
    public Adoption adopt(Chosen chosen, String name) throws InterruptedException {
        return StatefulSetAdopter.of(
                        chosen.definition(), clients, forCommand(chosen).etcd())
                .adopt(name);
    }

    /** Says which Secrets were read for the StatefulSet of {@code route}. */
    public void noteSecrets(Invocation invocation, Optional<String> route) {
        route.flatMap(tunnels::secretsNote).ifPresent(invocation::note);
    }

    /** @param other what the command has besides {@code --namespace} */
    public static OperatorException conflict(String other) {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS, "--namespace cannot be combined with " + other, "specify only one of them");
    }

    private static OperatorException needsNamespace(Flag<?> flag) {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "--" + flag.name() + " requires --namespace",
                "specify the namespace of the StatefulSet with --namespace");
    }

    /** A single file in {@code KUBECONFIG} is saved too, so that a shell without that variable reaches the same Kubernetes. */
    private Optional<Path> kubeconfig(Values values) {
        return values.get(KUBECONFIG)
                .or(() ->
                        Optional.of(environment.getOrDefault("KUBECONFIG", "")).filter(files -> files.matches("[^:]+")))
                .map(file -> Path.of(file).toAbsolutePath().normalize());
    }
}
