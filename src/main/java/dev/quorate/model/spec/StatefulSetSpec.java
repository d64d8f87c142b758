package dev.quorate.model.spec;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Quoting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The StatefulSet that runs the members. Its Secrets are not listed, because its template names them each time it is read.
 *
 * @param kubeconfig kubectl's default if empty
 * @param uid tells it from a StatefulSet of the same name in another Kubernetes; not checked if empty
 * @param container the container of a pod that runs etcd
 * @param helperImage for temporary pods that need a shell
 */
public record StatefulSetSpec(
        Optional<Path> kubeconfig,
        String context,
        String namespace,
        String name,
        Optional<String> uid,
        String container,
        String helperImage) {

    public static final String DEFAULT_HELPER_IMAGE = "busybox:1.37";

    private static final List<String> ROUTE_KEYS =
            List.of("name", "namespace", "context", "container", "uid", "kubeconfig");
    private static final Pattern ROUTE = Pattern.compile(
            ROUTE_KEYS.stream().map(key -> key + "=(?<" + key + ">[^ \\x00]*)").collect(Collectors.joining(" ")));

    /** Whether {@code text} can be the name of an object in Kubernetes. */
    public static boolean isName(String text) {
        return text.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
    }

    public static boolean isImage(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9_.:/@-]*");
    }

    /** What a connection needs of it, as one line that can be saved: {@code name=etcd namespace=milvus context=prod ...}. */
    public String route() {
        List<String> values = List.of(
                name,
                namespace,
                context,
                container,
                uid.orElse(""),
                kubeconfig.map(Path::toString).orElse(""));
        return IntStream.range(0, values.size())
                .mapToObj(index -> ROUTE_KEYS.get(index) + "="
                        + values.get(index).replace("%", "%25").replace(" ", "%20"))
                .collect(Collectors.joining(" "));
    }

    /** @throws OperatorException if {@code route} is not a result of {@link #route} */
    public static StatefulSetSpec ofRoute(String route) {
        Matcher parts = ROUTE.matcher(route);
        if (!parts.matches()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the setting statefulset of this context is invalid: " + route,
                    "save the context again with 'connect --namespace NAMESPACE --save NAME'");
        }
        Function<String, Optional<String>> part =
                key -> Optional.of(parts.group(key).replace("%20", " ").replace("%25", "%"))
                        .filter(text -> !text.isEmpty());
        return new StatefulSetSpec(
                part.apply("kubeconfig").map(Path::of),
                part.apply("context").orElse(""),
                parts.group("namespace"),
                parts.group("name"),
                part.apply("uid"),
                parts.group("container"),
                DEFAULT_HELPER_IMAGE);
    }

    public Kubectl kubectl() {
        return new Kubectl(kubeconfig, context, namespace);
    }

    /** The name of the pod that runs {@code member}: its {@code host}, or else its name. */
    public String pod(NodeSpec member) {
        return member.host().orElse(member.name());
    }

    public StatefulSetSpec withHelperImage(String image) {
        return new StatefulSetSpec(kubeconfig, context, namespace, name, uid, container, image);
    }

    /** For messages: {@code StatefulSet etcd in namespace milvus of context prod}. */
    public String described() {
        return "StatefulSet %s in %s".formatted(name, kubectl().place());
    }

    /** The flags that find it again, whatever the current context is. Each has a space before it. */
    public String flags() {
        return " --namespace %s --statefulset %s --kube-context %s"
                        .formatted(Quoting.of(namespace), Quoting.of(name), Quoting.of(context))
                + kubeconfig
                        .map(file -> " --kubeconfig " + Quoting.of(file.toString()))
                        .orElse("")
                + (helperImage.equals(DEFAULT_HELPER_IMAGE) ? "" : " --helper-image " + Quoting.of(helperImage));
    }
}
