package dev.quorate.change.kubernetes;

import java.nio.file.Path;
import java.util.List;

/** The certificates on a control-plane node that decide whether Kubernetes can use etcd. */
public enum KubeadmCertificate {
    AUTHORITY("etcd-ca", "ca", "etcd/ca"),
    SERVER("etcd-server", "server", "etcd/server"),
    PEER("etcd-peer", "peer", "etcd/peer"),
    HEALTH_CHECK("etcd-healthcheck-client", "client", "etcd/healthcheck-client"),
    API_SERVER_CLIENT("apiserver-etcd-client", "client", "apiserver-etcd-client"),
    /** Not etcd's. It stands for the other certificates of the node, which kubeadm issues on the same day. */
    API_SERVER("apiserver", "server", "apiserver");

    /** Those that etcd's CA has signed. */
    public static final List<KubeadmCertificate> OF_ETCD = List.of(SERVER, PEER, HEALTH_CHECK, API_SERVER_CLIENT);

    private final String word;
    private final String profile;
    private final String file;

    KubeadmCertificate(String word, String profile, String file) {
        this.word = word;
        this.profile = profile;
        this.file = file;
    }

    /** Its name in {@code kubeadm certs}. */
    public String word() {
        return word;
    }

    public String profile() {
        return profile;
    }

    /** @param directory kubeadm's, usually {@code /etc/kubernetes/pki} */
    public Path certificate(Path directory) {
        return directory.resolve(file + ".crt");
    }

    Path key(Path directory) {
        return directory.resolve(file + ".key");
    }
}
