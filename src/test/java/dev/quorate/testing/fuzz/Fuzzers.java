package dev.quorate.testing.fuzz;

import dev.quorate.HostileEtcdFuzzer;
import dev.quorate.authority.GivenCertificateFileFuzzer;
import dev.quorate.authority.PkiFolderFuzzer;
import dev.quorate.kube.value.KubeValueFuzzer;
import dev.quorate.nodeconfig.ConfigurationFuzzer;
import dev.quorate.output.VisibleTextFuzzer;
import dev.quorate.provision.found.MemberFilesFuzzer;
import dev.quorate.remote.ssh.SshServerFuzzer;
import dev.quorate.shell.terminal.LineFuzzer;
import dev.quorate.snapshot.SnapshotFuzzer;
import dev.quorate.spec.file.ClusterFileFuzzer;
import dev.quorate.spec.source.InventoryFuzzer;
import dev.quorate.x509.foreign.OpenSslFileFuzzer;
import java.util.List;

/** All fuzzers. A new one is a line here. */
public final class Fuzzers {

    private Fuzzers() {}

    public static List<Fuzzer> all() {
        return List.of(
                new GivenCertificateFileFuzzer(),
                new ClusterFileFuzzer(),
                new ConfigurationFuzzer(),
                new HostileEtcdFuzzer(),
                new InventoryFuzzer(),
                new KubeValueFuzzer(),
                new MemberFilesFuzzer(),
                new LineFuzzer(),
                new OpenSslFileFuzzer(),
                new PkiFolderFuzzer(),
                new SnapshotFuzzer(),
                new SshServerFuzzer(),
                new VisibleTextFuzzer());
    }
}
