package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.etcd.IndependentClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An application that keeps the settings and the certificates that it had before a change. */
final class FormerClient {

    /** A member may be busy, or have just started. */
    private static final int TRIES = 5;

    private final Lab lab;
    private final boolean secure;
    private final Path certificates;

    FormerClient(Lab lab) throws IOException {
        this.lab = lab;
        this.secure = lab.clientsUseTls().get();
        this.certificates = Files.createTempDirectory(lab.home(), "former-client");
        for (String name : secure ? List.of("ca.crt", "client.crt", "client.key") : List.<String>of()) {
            Files.copy(lab.clientCertificates().resolve(name), certificates.resolve(name));
        }
    }

    boolean isServedBy(String member) throws InterruptedException {
        for (int tries = 0; tries < TRIES; tries++) {
            try (var client = new IndependentClient(lab.loggedIn(lab.anonymous(member, secure, certificates)))) {
                client.call(etcd -> etcd.getKVClient().get(Clients.bytes("any")));
                return true;
            } catch (IOException _) {
                Thread.sleep(Clients.AFTER_FAILURE);
            }
        }
        return false;
    }
}
