package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.MemberUrls;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberOverridesTest {
    private static final String FILE = """
        name: prod
        members:
          - name: etcd1
            address: 10.0.0.1
          - name: etcd2
            address: 10.0.0.2
            %s
        """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "subject: /CN=node2",
                "peer-subject: /CN=peer2",
                "key: rsa-2048",
                "form: environment",
                "configuration-file: /etc/other.yml",
                "etcd-directory: /opt/etcd",
                "managed: false",
                "service: {name: store, user: root}",
                "options: {cert-file: /ssl/node2.pem, heartbeat-interval: 250}",
                "unset-options: [client-cert-auth]"
            })
    void writesWhatItReads(String setting) {
        ClusterSpec spec = parse(FILE.formatted(setting)).spec();

        assertThat(spec.members().getFirst().overrides()).isEqualTo(MemberOverrides.NONE);
        assertThat(spec.members().getLast().overrides()).isNotEqualTo(MemberOverrides.NONE);
        assertThat(parse(SpecWriter.write(spec, "")).spec()).isEqualTo(spec);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        options: {name: other} | name cannot be set as an option because it is derived from other settings
        options: {initial-cluster-state: new} | initial-cluster-state cannot be set as an option because it is derived from other settings
        options: {data-dir: data} | data-dir
        options: {no-such-flag: 1} | has no option no-such-flag
        service: {manager: process} | must be a systemd unit
        unset-options: [data-dir] | the option data-dir is required for every member
        unset-options: [nonsense] | write the name of a flag of etcd
        """)
    void refusesWhatAMemberCannotOverride(String setting, String fault) {
        assertThat(parse(FILE.formatted(setting)).faults())
                .singleElement()
                .asString()
                .contains(fault);
    }

    @Test
    void aMemberThatMovesTakesItsOwnUrlsAlong() {
        ClusterText text = new ClusterText(FILE.formatted("options: {advertise-client-urls: 'https://10.0.0.2:4001'}"));

        ClusterSpec moved = parse(text.withAddress("etcd2", "10.0.0.9").text()).spec();

        assertThat(new MemberUrls(moved).advertiseClients(moved.members().getLast()))
                .isEqualTo("https://10.0.0.9:4001");
    }

    private static ClusterDocument parse(String text) {
        return ClusterDocument.parse(Path.of("x.yaml"), text);
    }
}
