package dev.quorate.feature.data.kube;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Asks the operator's kubectl for the version of Kubernetes, which etcd does not always show. */
final class ApiServerVersion {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern MINOR = Pattern.compile("\"gitVersion\": *\"v1\\.(\\d{1,4})\\.");

    private ApiServerVersion() {}

    /** The N of 1.N; empty unless the current context leads to the cluster that has {@code objects}. */
    static Optional<Integer> minor(KubeRegistry objects) {
        Optional<String> uid =
                objects.at(StoredObject.namespacePath("kube-system")).flatMap(StoredObject::uid);
        try {
            return uid.isPresent()
                    ? minor(Kubectl.pinned(Optional.empty(), Optional.empty(), "kube-system"), uid.get())
                    : Optional.empty();
        } catch (OperatorException e) {
            Tolerated.failure("ask kubectl for the version of Kubernetes", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** @param uid of the namespace kube-system, which identifies a cluster */
    static Optional<Integer> minor(Kubectl kubectl, String uid) throws InterruptedException {
        if (!read(kubectl, "get", "namespace", "kube-system", "--output=jsonpath={.metadata.uid}")
                .equals(uid)) {
            return Optional.empty();
        }
        return MINOR.matcher(read(kubectl, "get", "--raw", "/version"))
                .results()
                .findFirst()
                .map(found -> Integer.valueOf(found.group(1)));
    }

    private static String read(Kubectl kubectl, String... arguments) throws InterruptedException {
        return kubectl.require("ask the API server", List.of(arguments), new byte[0], TIMEOUT)
                .text();
    }
}
