package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a host the revocation list that its member is configured with. etcd starts without the file, but then refuses every
 * connection on that port. The list has all that this host, the other hosts and this machine know to be revoked, so it only grows.
 *
 * @param others the other members of the cluster
 * @param store of the CA that the port trusts
 * @param recovering whether hosts that cannot be read may be gone for good
 */
public record CopyRevocationList(
        NodeLayout member, Setting option, List<NodeLayout> others, PkiStore store, boolean recovering)
        implements Step {

    private static final EtcdVersion READS_ONLY_DER = new EtcdVersion(3, 6, 0);

    /** @param unread the members whose list exists or may exist, but cannot be read */
    private record OnHosts(List<byte[]> lists, List<String> unread) {
        List<RevocationList.Entry> entries() {
            return lists.stream().flatMap(list -> entriesOf(list).stream()).toList();
        }
    }

    public static Stage of(OperationContext cluster, boolean recovering) {
        PkiStore ofPeers = ClusterAuthority.ofPeers(cluster.spec()).store(cluster.pki());
        List<Step> steps = new ArrayList<>();
        for (NodeLayout member : cluster.reached()) {
            member.revocationLists()
                    .forEach((option, _) -> steps.add(new CopyRevocationList(
                            member,
                            option,
                            cluster.currentBut(member.name()),
                            option.equals(Setting.PEER_CRL_FILE) ? ofPeers : cluster.pki(),
                            recovering)));
        }
        return Stage.parallel(steps, step -> step);
    }

    public Path path() {
        return member.node().settings().path(option).orElseThrow();
    }

    @Override
    public StepLabel label() {
        return new StepLabel("copy revocation list", member.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (member.runtime()
                .isolation()
                .filesOnHost(member.node(), List.of(path()))
                .isEmpty()) {
            return StepState.done();
        }
        Optional<byte[]> own = member.host().files().present(path()).map(PresentFile::content);
        OnHosts hosts = onHosts();
        if (hosts.lists().isEmpty() && !hosts.unread().isEmpty() && !recovering) {
            return StepState.blocked(
                    "it is not known which certificates are revoked, because the list cannot be read on "
                            + String.join(", ", hosts.unread()),
                    "copy the revocation list of a member to " + path() + " on this host");
        }
        Set<String> wanted = new StoreRevocations(store).listed(hosts.entries()).keySet();
        if (own.filter(list -> works(list) && serials(entriesOf(list)).containsAll(wanted))
                .isPresent()) {
            return StepState.done();
        }
        Set<String> onlyHere = new HashSet<>(wanted);
        onlyHere.removeAll(serials(hosts.entries()));
        Optional<StepState> refusal = recovering || onlyHere.isEmpty() ? Optional.empty() : lockout(onlyHere);
        String problem = own.isEmpty() ? "is missing" : "is out of date";
        return refusal.orElseGet(() -> StepState.needed(
                "the revocation list " + problem,
                List.of(Change.file(path(), "%s; revoked certificates: %d".formatted(problem, wanted.size())))));
    }

    private boolean works(byte[] list) {
        return RevocationList.parse(list).isPresent()
                && !(RevocationList.isPem(list) && member.node().version().atLeast(READS_ONLY_DER));
    }

    /** A host's own list is kept as it is if it lacks nothing, because another tool may have signed it. */
    private byte[] wanted(OnHosts hosts) {
        byte[] merged = new StoreRevocations(store).current(hosts.entries());
        Set<String> all = serials(entriesOf(merged));
        return hosts.lists().stream()
                .filter(list -> works(list) && serials(entriesOf(list)).containsAll(all))
                .findFirst()
                .orElse(merged);
    }

    /** Earlier releases could record a revocation on this machine alone, even that of a certificate in use. */
    private Optional<StepState> lockout(Set<String> serials) throws InterruptedException {
        for (NodeLayout layout : everybody()) {
            for (Setting file : List.of(Setting.CERT_FILE, Setting.PEER_CERT_FILE)) {
                if (layout.joined()
                        && new CertificatesInUse(layout)
                                .chain(file)
                                .filter(chain -> serials.contains(chain.leaf().serialText()))
                                .isPresent()) {
                    return Optional.of(StepState.blocked(
                            "the certificate that is installed on %s is revoked but still needed, so the members would refuse it"
                                    .formatted(layout.name()),
                            "first run 'pki renew --all --new-key --install'"));
                }
            }
        }
        return Optional.empty();
    }

    private List<NodeLayout> everybody() {
        return Stream.concat(Stream.of(member), others.stream()).toList();
    }

    /** Each member's list at the path that it has had so far, and at the one that it is to have. */
    private OnHosts onHosts() throws InterruptedException {
        var found = new OnHosts(new ArrayList<>(), new ArrayList<>());
        for (NodeLayout layout : everybody()) {
            Optional<Path> former =
                    layout.former().flatMap(node -> node.settings().path(option));
            List<Path> paths = Stream.concat(layout.node().settings().path(option).stream(), former.stream())
                    .filter(path -> path.isAbsolute() && !UnitCredentials.include(path))
                    .distinct()
                    .toList();
            try {
                for (Path path : paths) {
                    Optional<byte[]> list = layout.host().files().present(path).map(PresentFile::content);
                    if (list.flatMap(RevocationList::parse).isPresent()) {
                        found.lists().add(list.get());
                    } else if (list.isPresent()) {
                        found.unread().add(layout.name());
                    }
                }
            } catch (OperatorException e) {
                Tolerated.failure("read the revocation list of " + layout.name(), e);
                former.ifPresent(_ -> found.unread().add(layout.name()));
            }
        }
        return found;
    }

    private static List<RevocationList.Entry> entriesOf(byte[] list) {
        return RevocationList.parse(list).orElse(List.of());
    }

    private static Set<String> serials(List<RevocationList.Entry> entries) {
        return entries.stream().map(RevocationList.Entry::serialText).collect(Collectors.toSet());
    }

    @Override
    public void apply() throws InterruptedException {
        HostFiles files = member.host().files();
        Path directory = path().resolveSibling("");
        if (!files.exists(directory)) {
            files.makeDirectory(directory, FileAccess.PROGRAM);
        }
        files.write(path(), wanted(onHosts()), FileAccess.PUBLIC);
    }
}
