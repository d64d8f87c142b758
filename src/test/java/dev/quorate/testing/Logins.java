package dev.quorate.testing;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.List;

/** Tries a certificate and a key with etcdctl. */
public final class Logins {

    private Logins() {}

    /** Whether {@code cluster} accepts a write with them. */
    public static boolean works(LocalCluster cluster, Path certificate, Path key) {
        return works(cluster.settings().endpoints().getFirst().text(), certificate, key);
    }

    /** The server is not verified, so that only its decision counts. */
    public static boolean works(String endpoint, Path certificate, Path key) {
        return Shell.run(
                        key.getParent(),
                        List.of(
                                "sh",
                                "-c",
                                "\"$@\" 2>/dev/null || true",
                                "sh",
                                EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(),
                                "--endpoints=" + endpoint,
                                "--command-timeout=4s",
                                "--insecure-skip-tls-verify",
                                "--cert=" + certificate,
                                "--key=" + key,
                                "put",
                                "login",
                                "1"))
                .strip()
                .equals("OK");
    }
}
