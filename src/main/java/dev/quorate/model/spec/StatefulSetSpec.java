package dev.quorate.model.spec;

import dev.quorate.adapter.kubernetes.Kubectl;
import java.nio.file.Path;
import java.util.Optional;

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

    public static final String DEFAULT_HELPER_IMAGE = "docker.io/library/busybox:1.37";

    /** Whether {@code text} can be the name of an object in Kubernetes. */
    public static boolean isName(String text) {
        return text.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
    }

    public static boolean isImage(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9_.:/@-]*");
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
}
