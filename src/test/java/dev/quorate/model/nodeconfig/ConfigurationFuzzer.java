package dev.quorate.model.nodeconfig;

import dev.quorate.kernel.output.Visible;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.TextMutations;
import java.util.List;
import java.util.Optional;

/** Units, files of variables, command lines and YAML of members, damaged: read or refused. */
public final class ConfigurationFuzzer implements Fuzzer {

    private static final List<String> UNITS = List.of("""
        [Unit]
        Description=etcd
        [Service]
        User=etcd
        Environment=ETCD_NAME=%H "ETCD_DATA_DIR=/var/lib/a b" A=1
        Environment=
        EnvironmentFile=-/etc/default/%p
        ExecStart=
        ExecStart=/usr/bin/etcd --name ${ETCD_NAME} --listen-peer-urls http://10.0.0.1:2380 \\
          # remark
          --initial-cluster=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380 $ARGS
        """, """
        [Service]
        ExecStart=/usr/bin/docker run --rm --name=m1 --env-file=/etc/etcd.env -e ETCD_NAME -v /a:/b reg/etcd:v3 etcd --name x
        """, """
        [Service]
        ExecStart=/bin/bash -ec "set -a; . /etc/etcd.env; export X='a b'; exec /usr/bin/etcd --name=$ETCD_NAME $(nproc)"
        """);

    private static final List<String> OTHERS = List.of(
            """
            export ETCD_NAME=n1
            ETCD_DATA_DIR=/var/lib/etcd # data
            ETCD_LISTEN_PEER_URLS="http://${IP}:2380,\\
            http://b"
            ETCD_CLIENT_CERT_AUTH='true'
            """,
            """
            --name=a
            --initial-cluster=a=http://10.0.0.1:2380
            --client-cert-auth
            """,
            """
            name: a
            initial-cluster-token: 7
            log-outputs: [stderr, "x"]
            grpc-keepalive-interval: 5000000000
            client-transport-security: &s
              cert-file: /a
              client-cert-auth: yes
            peer-transport-security: *s
            heartbeat-interval: 1e2
            """,
            "{\"name\": \"a\", \"initial-cluster\": \"a=http://10.0.0.1:2380\", \"quota-backend-bytes\": 8589934592}");

    @Override
    public String name() {
        return "configurations";
    }

    @Override
    public void round(FuzzRound round) {
        TextMutations mutations = new TextMutations(round.random());
        String text = mutations.of(round.random().nextBoolean() ? UNITS : OTHERS);
        String file = mutations.of(OTHERS);
        round.input(text + "\n=== the file it names\n" + file);

        ConfigurationReader.isConfiguration(text);
        String filled = new UnitName("etcd@a-b", Optional.of("host")).fill(text);
        FoundSettings found = new ConfigurationReader(path -> Optional.of(file)).read("etcd.conf", filled);
        found.faults().forEach(fault -> round.shown(Visible.text(fault)));
        ConfigurationChecks.of(found.member().orElse("default"), found.settings())
                .forEach(finding -> round.shown(Visible.text(finding.message())));
    }
}
