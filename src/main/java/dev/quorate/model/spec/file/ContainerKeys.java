package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.local;
import static dev.quorate.model.spec.file.FileKey.shared;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The section {@code container} of a member, and the section {@code service} of a StatefulSet. */
final class ContainerKeys {

    static final ServiceSpec CONTAINER = ServiceSpec.of(
            new ContainerSpec(new ContainerName("docker", "", Optional.empty()), Optional.empty()),
            new FileAccess.Owner("0", "0"));

    private static final FileKey<ServiceSpec, String> ENGINE = applied(
                    "engine",
                    WordFormat.matching("docker|podman", "write docker or podman"),
                    (ServiceSpec service) -> of(service).id().engine())
            .always();
    private static final FileKey<ServiceSpec, String> NAME = applied(
            "name",
            WordFormat.matching("[A-Za-z0-9][A-Za-z0-9_.-]*", "write the name that docker ps shows")
                    .required("specify the container, such as \"name: etcd1\""),
            service -> of(service).id().name());
    private static final FileKey<ServiceSpec, Optional<String>> UNIT = applied(
                    "unit",
                    WordFormat.matching("[A-Za-z0-9:_][A-Za-z0-9:_.@-]*\\.service", "write a unit such as etcd.service")
                            .optional(),
                    (ServiceSpec service) -> of(service).id().unit())
            .onlyIfSet();
    private static final FileKey<ServiceSpec, Optional<String>> ENDPOINT = local(
                    "endpoint",
                    WordFormat.matching("https?://[^\\s/@,]+:\\d{1,5}", "write a URL such as http://10.0.0.1:2379")
                            .optional(),
                    (ServiceSpec service) -> of(service).endpoint())
            .onlyIfSet();
    private static final FileKey<ServiceSpec, String> OWNER = applied(
                    "data-owner",
                    WordFormat.matching("\\d{1,10}:\\d{1,10}", "write numbers such as \"1001:0\""),
                    (ServiceSpec service) ->
                            service.account().user() + ":" + service.account().group())
            .always();

    static final SectionKeys<ServiceSpec> OF_CONTAINER = new SectionKeys<>(
            values -> ServiceSpec.of(
                    new ContainerSpec(
                            new ContainerName(values.get(ENGINE), values.get(NAME), values.get(UNIT)),
                            values.get(ENDPOINT)),
                    new FileAccess.Owner(
                            values.get(OWNER).split(":", 2)[0],
                            values.get(OWNER).split(":", 2)[1])),
            List.of(ENGINE, NAME, UNIT, ENDPOINT, OWNER));

    static final StatefulSetSpec STATEFULSET = new StatefulSetSpec(
            Optional.empty(), "", "", "etcd", Optional.empty(), "etcd", StatefulSetSpec.DEFAULT_HELPER_IMAGE);

    private static final WordFormat<String> KUBERNETES_NAME =
            WordFormat.where(StatefulSetSpec::isName, "use lower-case letters, digits and '-'");

    private static final FileKey<StatefulSetSpec, Optional<Path>> KUBECONFIG = local(
                    "kubeconfig", Words.ABSOLUTE_PATH.optional(), StatefulSetSpec::kubeconfig)
            .example("/etc/kubernetes/admin.conf")
            .remark("kubectl's default if not set");
    private static final FileKey<StatefulSetSpec, String> CONTEXT = local(
                    "context",
                    Words.TEXT.required("add the context of kubectl, such as \"context: prod\""),
                    StatefulSetSpec::context)
            .remark("used whatever the current context is");
    private static final FileKey<StatefulSetSpec, String> NAMESPACE = applied(
            "namespace",
            KUBERNETES_NAME.required("add the namespace, such as \"namespace: default\""),
            StatefulSetSpec::namespace);
    private static final FileKey<StatefulSetSpec, String> SET =
            applied("name", KUBERNETES_NAME, StatefulSetSpec::name).always();
    private static final FileKey<StatefulSetSpec, Optional<String>> UID =
            applied("uid", Words.TEXT.optional(), StatefulSetSpec::uid).onlyIfSet();
    private static final FileKey<StatefulSetSpec, String> POD_CONTAINER =
            applied("container", KUBERNETES_NAME, StatefulSetSpec::container);
    private static final FileKey<StatefulSetSpec, String> HELPER_IMAGE = shared(
                    "helper-image",
                    WordFormat.where(
                            StatefulSetSpec::isImage, "write an image such as " + StatefulSetSpec.DEFAULT_HELPER_IMAGE),
                    StatefulSetSpec::helperImage)
            .remark("for temporary pods");

    static final SectionKeys<StatefulSetSpec> OF_STATEFULSET = new SectionKeys<>(
            values -> new StatefulSetSpec(
                    values.get(KUBECONFIG),
                    values.get(CONTEXT),
                    values.get(NAMESPACE),
                    values.get(SET),
                    values.get(UID),
                    values.get(POD_CONTAINER),
                    values.get(HELPER_IMAGE)),
            List.of(KUBECONFIG, CONTEXT, NAMESPACE, SET, UID, POD_CONTAINER, HELPER_IMAGE));

    private ContainerKeys() {}

    private static ContainerSpec of(ServiceSpec service) {
        return service.container().orElseThrow();
    }
}
