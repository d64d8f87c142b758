package dev.quorate.model.spec.file;

import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and writes {@code service:} for members that run as a StatefulSet. */
final class StatefulSetSection {

    private StatefulSetSection() {}

    static ServiceSpec read(Section section) {
        StatefulSetSpec statefulSet = new StatefulSetSpec(
                section.value("kubeconfig", Words::absolutePath, Words.ABSOLUTE_PATH),
                section.required("context", "add the context of kubectl, such as \"context: prod\""),
                name(
                        section,
                        "namespace",
                        section.required("namespace", "add the namespace, such as \"namespace: default\"")),
                name(section, "name", section.text("name", "etcd")),
                section.text("uid"),
                name(section, "container", section.text("container", "etcd")),
                section.value(
                        "helper-image",
                        word -> Optional.of(word).filter(StatefulSetSpec::isImage),
                        "write an image such as " + StatefulSetSpec.DEFAULT_HELPER_IMAGE,
                        StatefulSetSpec.DEFAULT_HELPER_IMAGE));
        section.close();
        return ServiceSpec.of(statefulSet);
    }

    private static String name(Section section, String key, String name) {
        if (!name.isEmpty() && !StatefulSetSpec.isName(name)) {
            section.fault(
                    key,
                    "\"" + name + "\" is not a valid name in Kubernetes",
                    "use lower-case letters, digits and '-'");
        }
        return name;
    }

    static Lines lines(Lines lines, StatefulSetSpec statefulSet) {
        return lines.optional(
                        "kubeconfig",
                        statefulSet.kubeconfig().map(Path::toString),
                        "/etc/kubernetes/admin.conf",
                        "kubectl's default if not set")
                .word("context", statefulSet.context(), "", "used whatever the current context is")
                .set("namespace", YamlWriter.of(statefulSet.namespace()))
                .set("name", YamlWriter.of(statefulSet.name()))
                .set("uid", statefulSet.uid())
                .word("container", statefulSet.container(), "etcd", "")
                .word(
                        "helper-image",
                        statefulSet.helperImage(),
                        StatefulSetSpec.DEFAULT_HELPER_IMAGE,
                        "for temporary pods");
    }
}
