package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.TextMutations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A directory of members' files, damaged: a cluster file is made of it, or it is refused. */
public final class MemberFilesFuzzer implements Fuzzer {

    private static final List<String> UNITS = List.of(
            """
            [Service]
            User=etcd
            LimitNOFILE=40000
            RestartSec=5
            Environment=ETCD_NAME=%H "ETCD_DATA_DIR=/var/lib/a b"
            EnvironmentFile=-/etc/default/etcd
            ExecStart=/usr/bin/etcd --listen-peer-urls http://10.0.0.1:2380 --cert-file /etc/c.pem
            """,
            "[Service]\nExecStart=/usr/bin/docker run --env-file /etc/default/etcd reg/etcd:v3 etcd\n",
            "[Service]\nExecStart=/usr/bin/etcd --config-file=/etc/etcd.yml\n");

    private static final List<String> FILES =
            List.of("""
                ETCD_LISTEN_PEER_URLS="https://10.40.0.1:2380"
                ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:2379,http://127.0.0.1:2379
                ETCD_INITIAL_ADVERTISE_PEER_URLS="https://10.40.0.1:2380"
                ETCD_INITIAL_CLUSTER="db1=https://10.40.0.1:2380,db2=https://[fd00::2]:2380,db3=https://c.example:2380"
                ETCD_DATA_DIR=/var/lib/etcd
                """, """
                name: db1
                data-dir: /var/lib/etcd
                listen-peer-urls: https://10.40.0.1:2380
                initial-advertise-peer-urls: https://10.40.0.1:2380
                initial-cluster: db1=https://10.40.0.1:2380
                client-transport-security: {cert-file: /etc/c.pem, client-cert-auth: true}
                """, "--name=db1\n--initial-cluster=db1=http://10.0.0.1:2380\n");

    @Override
    public String name() {
        return "member-files";
    }

    @Override
    public int briefRounds() {
        return 100;
    }

    @Override
    public void round(FuzzRound round) throws IOException {
        TextMutations mutations = new TextMutations(round.random());
        String unit = mutations.of(UNITS);
        String dropIn = mutations.of(UNITS);
        String file = mutations.of(FILES);
        round.input(unit + "\n=== drop-in\n" + dropIn + "\n=== file\n" + file);
        Path directory = Files.createDirectories(round.directory().resolve("etcd.service.d"));
        write(round.directory().resolve("etcd.service"), unit);
        write(round.directory().resolve(round.random().nextBoolean() ? "etcd" : "etcd.yml"), file);
        if (round.random().nextBoolean()) {
            write(directory.resolve("10.conf"), dropIn);
        }

        Adoption adoption =
                new MemberFiles(round.directory()).adopt("prod", Optional.of(new EtcdVersion(3, 5, 30)), SshSpec.UNSET);
        adoption.remarks().forEach(remark -> round.shown(Visible.text(remark)));
        SpecWriter.write(adoption.spec(), "imported");
    }

    private static void write(Path file, String text) throws IOException {
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
