package dev.quorate.change.stages;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a host a revocation list that its member is configured with and lacks. etcd starts without the file, but then refuses every
 * connection on that port. An existing list is never replaced, because this machine does not know what colleagues have revoked.
 *
 * @param others the members whose list is preferred, for the same reason
 * @param store of the CA that the port trusts
 */
record CopyRevocationList(NodeLayout member, Setting option, List<NodeLayout> others, PkiStore store) implements Step {

    private record Source(String name, byte[] content) {}

    static Stage of(OperationContext cluster) {
        ClusterSpec spec = cluster.spec();
        List<Step> steps = new ArrayList<>();
        for (NodeLayout member : cluster.reached()) {
            List<NodeLayout> others = cluster.currentBut(member.name());
            Optional<Path> ofClients =
                    spec.tls().clients() == TlsMode.MUTUAL ? file(member, Setting.CLIENT_CRL_FILE) : Optional.empty();
            Optional<Path> ofPeers = file(member, Setting.PEER_CRL_FILE);
            if (ofClients.isPresent()) {
                steps.add(new CopyRevocationList(member, Setting.CLIENT_CRL_FILE, others, cluster.pki()));
            }
            if (ofPeers.isPresent() && !ofPeers.equals(ofClients) && spec.tls().peers() == TlsMode.MUTUAL) {
                steps.add(new CopyRevocationList(
                        member,
                        Setting.PEER_CRL_FILE,
                        others,
                        ClusterAuthority.ofPeers(spec).store(cluster.pki())));
            }
        }
        return Stage.oneByOne(steps, step -> step);
    }

    private static Optional<Path> file(NodeLayout member, Setting option) {
        return member.node()
                .settings()
                .path(option)
                .filter(path -> path.isAbsolute() && !UnitCredentials.include(path));
    }

    private Path path() {
        return file(member, option).orElseThrow();
    }

    @Override
    public StepLabel label() {
        return new StepLabel("copy revocation list", member.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (member.host().files().exists(path())
                || member.runtime()
                        .isolation()
                        .filesOnHost(member.node(), List.of(path()))
                        .isEmpty()) {
            return StepState.done();
        }
        Optional<Source> source = source();
        return source.isEmpty()
                ? missing()
                : StepState.needed(
                        "the revocation list is missing",
                        List.of(Change.file(
                                path(),
                                "is missing, and is copied from " + source.get().name())));
    }

    private StepState.Blocked missing() {
        return new StepState.Blocked(
                "%s (%s) does not exist, so the member would refuse every connection on that port"
                        .formatted(path(), option.flag()),
                "copy the revocation list to that path; to create a list, run 'pki crl'");
    }

    private Optional<Source> source() throws InterruptedException {
        for (NodeLayout other : others) {
            Optional<Path> file = file(other, option);
            try {
                Optional<PresentFile> found =
                        file.isPresent() ? other.host().files().present(file.get()) : Optional.empty();
                if (found.isPresent()) {
                    return Optional.of(new Source(other.name(), found.get().content()));
                }
            } catch (OperatorException _) {
                // the next host may answer
            }
        }
        Path own = store.directory().resolve(StoreRevocations.LIST);
        return Files.exists(own) && !new StoreRevocations(store).isPem()
                ? Optional.of(new Source("this machine", OperatorFiles.read(own)))
                : Optional.empty();
    }

    @Override
    public void apply() throws InterruptedException {
        Source source = source().orElseThrow(() -> missing().failure());
        HostFiles files = member.host().files();
        Path directory = path().resolveSibling("");
        if (!files.exists(directory)) {
            files.makeDirectory(directory, FileAccess.PROGRAM);
        }
        files.write(path(), source.content(), FileAccess.PUBLIC);
    }
}
