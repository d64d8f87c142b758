package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.kubernetes.Kubectl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kubectl that answers from the files of a directory. {@code KIND-NAME} is an object, {@code KIND-NAME.error} a failure to read it,
 * {@code KIND-NAME.stuck} keeps it when it is deleted, and {@code forward-POD} is the script of a port forward.
 */
public record FakeKubectl(Path directory) {

    /** After etcd's guide, with a sidecar. */
    public static final String GUIDE = """
            {"metadata": {"name": "etcd", "namespace": "shop", "uid": "u1"},
             "spec": {"replicas": 3, "serviceName": "peers", "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
              "template": {"metadata": {"annotations": {"service": "peers"}}, "spec": {
               "volumes": [{"name": "tls", "secret": {"secretName": "client-tls"}}],
               "containers": [
                {"name": "backup", "image": "example.com/etcd:v3.6.4", "command": ["sleep"]},
                {"name": "server", "image": "example.com/etcd:v3.6.4", "command": ["/usr/local/bin/etcd"],
                 "args": ["--name=$(POD)", "--data-dir=/data", "--wal-dir=/data/wal", "--listen-client-urls=$(SCHEME)://0.0.0.0:2379",
                  "--advertise-client-urls=$(SCHEME)://all:2379,$(SCHEME)://$(POD).$(SERVICE):2379",
                  "--listen-peer-urls=http://0.0.0.0:2380", "--initial-advertise-peer-urls=http://$(POD).$(SERVICE):2380",
                  "--initial-cluster=etcd-0=http://etcd-0.peers:2380,etcd-1=http://etcd-1.peers:2380,etcd-2=http://etcd-2.peers:2380",
                  "--cert-file=/tls/tls.crt", "--key-file=/tls/tls.key", "--trusted-ca-file=/tls/ca.crt"],
                 "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
                  {"name": "SERVICE", "valueFrom": {"fieldRef": {"fieldPath": "metadata.annotations['service']"}}},
                  {"name": "SCHEME", "value": "https"},
                  {"name": "ETCD_ROOT_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "root", "key": "password"}}}],
                 "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "tls", "mountPath": "/tls"}]}]}}}}""";

    public FakeKubectl {
        write(directory, "kubectl", """
                #!/bin/sh
                cd "$(dirname "$0")" || exit 1
                [ "$3" != proxy ] || exit
                echo "$*" >>calls
                shift 2
                for last; do :; done
                case $1 in
                port-forward) . "./forward-${3#pod/}" ;;
                logs) object=logs-$2 ;;
                create) object=create; cat >/dev/null ;;
                delete) object=delete; [ -e "$2-$3.stuck" ] || rm -f "$2-$3" ;;
                *) if [ "$3" = --ignore-not-found ]; then object=$2-$last; else object=$2; fi ;;
                esac
                if [ -e "$object.error" ]; then cat "$object.error" >&2; exit 1; fi
                if [ -e "$object" ]; then cat "./$object"; fi
                """);
        directory.resolve("kubectl").toFile().setExecutable(true);
    }

    private static void write(Path directory, String name, String text) {
        try {
            Files.writeString(directory.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public FakeKubectl with(String name, String text) {
        write(directory, name, text);
        return this;
    }

    public FakeKubectl withStatefulSet(String json) {
        return with("statefulset-etcd", json).with("statefulsets", "{\"items\": [" + json + "]}");
    }

    /** Each key has its own name as its value. */
    public FakeKubectl withSecret(String name, String... keys) {
        String data = Stream.of(keys)
                .map(key -> "\"%s\": \"%s\""
                        .formatted(key, Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8))))
                .collect(Collectors.joining(", "));
        return with("secret-" + name, "{\"data\": {" + data + "}}");
    }

    public Kubectl kubectl() {
        return new Kubectl(directory.resolve("kubectl").toString(), Optional.empty(), "prod", "shop");
    }

    public StatefulSetDefinition find() throws InterruptedException {
        return new StatefulSetSearch(kubectl()).find(Optional.empty());
    }

    public List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls"));
    }
}
