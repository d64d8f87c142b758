package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The recoveries of certificates and logins. */
class KilledAccessRecoveryE2E extends KilledRecoveries {

    @Test
    void replacesAWrongCa() throws Exception {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd; cd /etc/etcd/pki && cp peer.crt ca.crt && systemctl start --no-block etcd");
        }
        killUntilDone("recover certificates", "distribute certificates");
    }

    @Test
    void setsThePasswordOfRoot() throws Exception {
        Path password = Files.writeString(home.resolve("password"), "new");
        try (EtcdClient client = new GrpcClients().connect(cluster.client())) {
            client.access().addUser("root", "lost");
            client.access().grantRole("root", "root");
            client.access().enable();
        }

        killUntilDone("recover auth --new-password-file " + password, "set password of root");

        assertThat(cluster.directory()).isDirectoryNotContaining("glob:**.pem");
        cluster.refused("get key/0 --user root:lost");
        cluster.run("auth disable --yes --user root:new");
        cluster.run("user delete root --yes");
    }
}
