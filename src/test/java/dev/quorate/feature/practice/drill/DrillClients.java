package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster of a drill as its clients see it, without the console.
 *
 * @param directory has its cluster file and its certificates
 */
record DrillClients(Path directory) {

    ClusterSpec spec() {
        return ClusterFile.load(directory.resolve("cluster.yaml"));
    }

    DrillWriter writer() throws InterruptedException {
        ClusterSpec spec = spec();
        Path pki = directory.resolve("pki");
        var tls = new EtcdSettings.Tls(
                Optional.of(pki.resolve("ca.crt")),
                Optional.of(pki.resolve("client.crt")),
                Optional.of(pki.resolve("client.key")),
                false);
        return new DrillWriter(spec.members().stream()
                .collect(Collectors.toMap(
                        NodeSpec::name,
                        member -> new EtcdSettings(
                                List.of(new Endpoint(new MemberUrls(spec).advertiseClients(member))),
                                tls,
                                Optional.empty(),
                                EtcdSettings.Timeouts.DEFAULT,
                                EtcdSettings.KeepAlive.DEFAULT))));
    }

    /** The name of the member that leads. */
    String leader() {
        JsonNode statuses = json(etcdctl(List.of(), "endpoint status -w json"));
        return spec().members()
                .get(statuses.findValuesAsText("member_id")
                        .indexOf(statuses.findValue("leader").asText()))
                .name();
    }

    Set<String> identity() {
        JsonNode status = json(etcdctl(List.of(), "endpoint status -w json"));
        return Stream.of("cluster_id", "member_id", "version")
                .flatMap(field -> status.findValuesAsText(field).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the values that all members have. */
    Set<String> verify(List<String> login, String witness, int keysOfDrill) {
        etcdctl(login, "endpoint health");
        JsonNode status = json(etcdctl(login, "endpoint status -w json"));
        assertThat(Set.copyOf(status.findValuesAsText("member_id"))).hasSize(3);
        assertThat(Set.copyOf(status.findValuesAsText("cluster_id"))).hasSize(1);
        List<List<String>> ofEach = new ArrayList<>();
        for (String endpoint : endpoints()) {
            List<String> values = etcdctl(endpoint, login, "get / --from-key --print-value-only")
                    .lines()
                    .toList();
            assertThat(values).as(endpoint).filteredOn(witness::equals).hasSize(1);
            assertThat(values)
                    .as(endpoint)
                    .filteredOn(value -> value.startsWith("intact:"))
                    .hasSize(keysOfDrill);
            ofEach.add(values);
        }
        Set<String> common = new HashSet<>(ofEach.getFirst());
        ofEach.forEach(values -> common.retainAll(Set.copyOf(values)));
        return common;
    }

    private List<String> endpoints() {
        ClusterSpec spec = spec();
        return spec.members().stream()
                .map(new MemberUrls(spec)::advertiseClients)
                .toList();
    }

    String etcdctl(List<String> login, String line) {
        return etcdctl(String.join(",", endpoints()), login, line);
    }

    private String etcdctl(String endpoints, List<String> login, String line) {
        List<String> words =
                new ArrayList<>(List.of(EtcdBinaries.etcdctl(EtcdBinaries.V3_6).toString(), "--endpoints", endpoints));
        words.addAll(List.of(
                "--cacert=ca.crt",
                "--cert=client.crt",
                "--key=client.key",
                "--dial-timeout=30s",
                "--command-timeout=30s"));
        words.addAll(login);
        words.addAll(List.of(line.split(" ")));
        return Shell.run(directory.resolve("pki"), words);
    }

    static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }
}
