package dev.quorate.testing;

import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two members on fake hosts that have their certificates. */
public final class CertifiedMembers {

    private CertifiedMembers() {}

    /** @param settings the rest of the cluster file */
    public static ClusterSpec spec(String settings) {
        return ClusterDocument.parse(
                        Path.of("cluster.yaml"),
                        "{name: prod, members: [{name: etcd1, address: 10.0.0.1}, {name: etcd2, address: 10.0.0.2}], %s}"
                                .formatted(settings))
                .spec();
    }

    public static List<NodeLayout> of(PkiStore pki, String settings) throws IOException {
        ClusterSpec spec = spec(settings);
        for (ClusterAuthority authority : ClusterAuthority.of(spec)) {
            PkiStore store = authority.store(pki);
            store.issue(
                    store.ensureAuthority(authority.settings().request(), PkiStore.NO_PASSPHRASE),
                    authority.requests());
        }
        List<NodeLayout> members = new ArrayList<>();
        for (NodeSpec member : spec.members()) {
            var host = new FakeHost(member.name());
            var layout = new NodeLayout(spec, member, host, MemberSettings.State.NEW, true);
            for (NodeFile file : layout.certificates(pki.directory(), pki.authorityFile())) {
                host.withFile(file.target(), Files.readString(file.source()), file.access());
            }
            members.add(layout);
        }
        return members;
    }
}
