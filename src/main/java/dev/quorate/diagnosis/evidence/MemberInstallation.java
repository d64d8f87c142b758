package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Listeners;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.RaftSnapshots;
import dev.quorate.model.nodeconfig.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a member that does not serve would start with.
 *
 * @param version of its program; empty if that is missing or does not run
 * @param snapshotIndex the log index of its newest raft snapshot; 0 if it has none
 * @param portHolders other processes that listen on its ports
 * @param ownerRepair gives its data back to the user that runs it; empty unless another user owns some of it
 */
public record MemberInstallation(
        Optional<EtcdVersion> version,
        long snapshotIndex,
        List<String> portHolders,
        Optional<ShellCommand> ownerRepair) {

    public static MemberInstallation of(Node node, ServiceStatus.State service) throws InterruptedException {
        long index =
                new RaftSnapshots(node.host().files().list(node.data().resolve("snap"))).newestIndex(Long.MAX_VALUE);
        boolean ended = service == ServiceStatus.State.DEAD || service == ServiceStatus.State.STOPPED;
        return new MemberInstallation(
                node.programs().version(),
                index,
                ended && !node.runtime().isIsolated() ? portHolders(node) : List.of(),
                ended ? ownerRepair(node) : Optional.empty());
    }

    /** Whether nothing on its host keeps etcd from starting. */
    public boolean canRun() {
        return version.isPresent() && portHolders.isEmpty() && ownerRepair.isEmpty();
    }

    /** Data that was restored, copied or defragmented by hand often belongs to root. */
    private static Optional<ShellCommand> ownerRepair(Node node) throws InterruptedException {
        Optional<FileAccess.Owner> owner =
                node.owner().filter(account -> !account.user().matches("root|0"));
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        String user = owner.get().user();
        List<Path> data = Stream.concat(
                        Stream.of(node.data()), node.stateDirectories().stream().skip(1))
                .toList();
        Object[] search = Stream.concat(
                        data.stream(), Stream.of("!", "-user", user, "!", "-name", "lost+found", "-print", "-quit"))
                .toArray();
        Object[] change = Stream.concat(Stream.of("-R", owner.get().toString()), data.stream())
                .toArray();
        return node.host().run(ShellCommand.reads("find", search)).text().isEmpty()
                ? Optional.empty()
                : Optional.of(ShellCommand.changes("chown", change));
    }

    /** Not the member itself, which systemd or the kubelet may just have started again. */
    private static List<String> portHolders(Node node) throws InterruptedException {
        List<URI> urls = Stream.of(Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_PEER_URLS)
                .flatMap(setting -> node.settings().list(setting).stream())
                .map(URI::create)
                .filter(url -> String.valueOf(url.getHost()).matches("[0-9.]+|\\[.*]"))
                .toList();
        Listeners listeners = Listeners.of(node.host());
        if (urls.stream().noneMatch(listeners::taken)) {
            return List.of();
        }
        Set<Listeners.Holder> holders = listeners.holders(urls);
        Optional<String> own = node.status().process().map(process -> Long.toString(process.pid()));
        return holders.stream()
                .filter(holder -> !own.equals(Optional.of(holder.pid())))
                .filter(holder -> !holder.unit().equals(Optional.of(node.service())))
                .map(String::valueOf)
                .toList();
    }
}
