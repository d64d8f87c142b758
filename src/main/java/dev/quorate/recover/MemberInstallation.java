package dev.quorate.recover;

import dev.quorate.etcd.EtcdVersion;
import dev.quorate.nodeconfig.Setting;
import dev.quorate.provision.binary.EtcdProgram;
import dev.quorate.provision.node.Listeners;
import dev.quorate.provision.node.Node;
import dev.quorate.remote.ServiceStatus;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a member that does not serve would start with.
 *
 * @param version of its program; empty if that is missing or does not run
 * @param snapshotIndex the log index of its newest raft snapshot; 0 if it has none
 * @param portHolders other processes that listen on its ports
 */
record MemberInstallation(Optional<EtcdVersion> version, long snapshotIndex, List<String> portHolders) {
    /** etcd names the file of a raft snapshot after its term and index. */
    private static final Pattern SNAPSHOT = Pattern.compile("\\p{XDigit}{16}-(\\p{XDigit}{16})\\.snap");

    static MemberInstallation of(Node node, ServiceStatus.State service) throws InterruptedException {
        long index = node.host().files().list(node.data().resolve("snap")).stream()
                .map(SNAPSHOT::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseUnsignedLong(name.group(1), 16))
                .max()
                .orElse(0);
        boolean ended = service == ServiceStatus.State.DEAD || service == ServiceStatus.State.STOPPED;
        return new MemberInstallation(
                EtcdProgram.versionAt(node.host(), node.program().etcd()),
                index,
                ended ? portHolders(node) : List.of());
    }

    /** Not the member itself, which systemd may just have started again. */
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
        return listeners.holders(urls).stream()
                .filter(holder -> !holder.unit().equals(Optional.of(node.service())))
                .map(String::valueOf)
                .toList();
    }
}
