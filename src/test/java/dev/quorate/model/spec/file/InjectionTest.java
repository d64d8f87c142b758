package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever writes a cluster file must not own who uses it: what becomes an option, a line or a command is refused. */
class InjectionTest {

    private static final String CLUSTER = "name: prod\nmembers:\n  - name: etcd1\n    address: 10.0.0.1\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ssh: {user: "-oProxyCommand=x"}             | ssh.user
        ssh: {user: "a b"}                          | ssh.user
        ssh: {user: "a\\nProxyCommand x"}           | ssh.user
        ssh: {user: "$(id)"}                        | ssh.user
        ssh: {user: ""}                             | ssh.user
        ssh: {jump: "-oProxyCommand=x"}             | ssh.jump
        ssh: {jump: "a,-b"}                         | ssh.jump
        ssh: {jump: "a b"}                          | ssh.jump
        ssh: {jump: "a\\n  ProxyCommand x"}         | ssh.jump
        ssh: {jump: "a;b"}                          | ssh.jump
        ssh: {identity: "-x"}                       | ssh.identity
        ssh: {identity: ["/a\\nUser x"]}            | ssh.identity
        ssh: {identity: ["/a'b"]}                   | ssh.identity
        ssh: {identity: ["/a\\"b"]}                 | ssh.identity
        ssh: {identity: ["/a\\\\b"]}                | ssh.identity
        ssh: {known-hosts: "-x"}                    | ssh.known-hosts
        ssh: {known-hosts: "/a\\rb"}                | ssh.known-hosts
        service: {description: "x\\nExecStart=/evil"} | service.description
        service: {description: "x\\u202ey"}         | service.description
        service: {description: "x\\u0085y"}         | service.description
        service: {user: "root\\nx"}                 | service.user
        service: {user: "-x"}                       | service.user
        service: {group: "a b"}                     | service.group
        service: {name: "--now"}                    | service.name
        service: {name: ".."}                       | service.name
        service: {after: ["-x"]}                    | service.after
        certificates: {authority: {node-file: ".."}} | certificates.authority.node-file
        certificates: {server: {node-file: "../../cron.d/x"}} | certificates.server.node-file
        certificates: {server: {node-key-file: "a'b"}} | certificates.server.node-key-file
        service: {after: ["a b"]}                   | service.after
        service: {documentation: ["https://a b"]}   | service.documentation
        etcd: {programs: ["../x"]}                  | etcd.programs
        etcd: {source: package, packages: ["-oX"]}  | etcd.packages
        profile: {users: ["-x"], client: client}    | profile.users
        profile: {group: "a;b"}                     | profile.group
        token: "a\\e[31mb"                          | token
        configuration: {options: {log-level: "a\\nb"}} | configuration.options.log-level
        """)
    void isRefusedWhereItIsWritten(String line, String setting) {
        ClusterDocument document = ClusterDocument.parse(Path.of("cluster.yaml"), CLUSTER + line.strip() + "\n");

        if (line.contains("user: \"\"")) {
            assertThat(document.faults()).isNotEmpty();
            return;
        }
        assertThat(document.faults()).singleElement().asString().contains(setting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-oProxyCommand=x", "a b", "a\\nProxyCommand x", "$(id)", "a'b", "a;b"})
    void noHostIsAnOptionOrALine(String host) {
        String text = CLUSTER + "    host: \"" + host + "\"\n    ssh: {user: ops}\n";

        assertThat(ClusterDocument.parse(Path.of("cluster.yaml"), text).faults())
                .singleElement()
                .asString()
                .contains("members[0].host");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh: {user: ops, jump: 'ops@b.example:22,[fd00::1]:22,c', identity: [~/.ssh/id_ed25519, '/a b/c%h'],"
                        + " port: 22}",
                "ssh: {user: svc-etcd.1@example.com, jump: none, known-hosts: /etc/ssh/known_hosts}",
                "service: {description: 'etcd – the \"store\" (100 %)', user: _etcd, group: etcd$}",
            })
    void whatIsUsualIsTaken(String line) {
        assertThat(ClusterDocument.parse(Path.of("cluster.yaml"), CLUSTER + line + "\n")
                        .faults())
                .isEmpty();
    }
}
