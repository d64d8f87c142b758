package dev.quorate.testing.fuzz;

import dev.quorate.adapter.etcd.grpc.HostileEtcdFuzzer;
import dev.quorate.adapter.remote.ssh.SshServerFuzzer;
import dev.quorate.adapter.x509.foreign.OpenSslFileFuzzer;
import dev.quorate.adoption.MemberFilesFuzzer;
import dev.quorate.backup.destination.BackupDestinationFuzzer;
import dev.quorate.cluster.shared.SharedRecordFuzzer;
import dev.quorate.console.terminal.LineFuzzer;
import dev.quorate.feature.admin.pki.GivenCertificateFileFuzzer;
import dev.quorate.feature.admin.pki.PkiDirectoryFuzzer;
import dev.quorate.feature.rescue.snapshot.SnapshotFuzzer;
import dev.quorate.format.datadir.DataDirectoryFuzzer;
import dev.quorate.format.kubernetes.KubeValueFuzzer;
import dev.quorate.format.salvage.SalvageFuzzer;
import dev.quorate.kernel.output.VisibleTextFuzzer;
import dev.quorate.model.nodeconfig.ConfigurationFuzzer;
import dev.quorate.model.spec.file.ClusterFileFuzzer;
import dev.quorate.model.spec.source.InventoryFuzzer;
import java.util.List;

/** All fuzzers. A new one is a line here. */
public final class Fuzzers {

    private Fuzzers() {}

    public static List<Fuzzer> all() {
        return List.of(
                new BackupDestinationFuzzer(),
                new GivenCertificateFileFuzzer(),
                new ClusterFileFuzzer(),
                new ConfigurationFuzzer(),
                new DataDirectoryFuzzer(),
                new HostileEtcdFuzzer(),
                new InventoryFuzzer(),
                new KubeValueFuzzer(),
                new MemberFilesFuzzer(),
                new LineFuzzer(),
                new OpenSslFileFuzzer(),
                new PkiDirectoryFuzzer(),
                new SalvageFuzzer(),
                new SharedRecordFuzzer(),
                new SnapshotFuzzer(),
                new SshServerFuzzer(),
                new VisibleTextFuzzer());
    }
}
