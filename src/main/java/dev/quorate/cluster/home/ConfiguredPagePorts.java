package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.StateDirectory;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the HTTP ports of a member in the cluster files. A container's ports are not used, because its host may have others. */
public record ConfiguredPagePorts(Supplier<StateDirectory> stateDirectory) implements PagePorts {

    @Override
    public List<Endpoint> of(Endpoint endpoint) {
        ClusterFiles files = new ClusterFiles(stateDirectory.get().clusters());
        return files.names().stream()
                .flatMap(name -> settings(files.of(name), endpoint))
                .flatMap(settings -> Stream.of(Setting.LISTEN_METRICS_URLS, Setting.LISTEN_CLIENT_HTTP_URLS)
                        .flatMap(option -> settings.list(option).stream()))
                .flatMap(url -> reachable(url, endpoint).stream())
                .distinct()
                .toList();
    }

    private Stream<NodeSettings> settings(Path file, Endpoint endpoint) {
        try {
            ClusterSpec spec =
                    KnownCluster.withoutDraft(file, stateDirectory.get()).spec();

            return spec.members().stream()
                    .filter(member -> new Endpoint(new MemberUrls(spec).advertiseClients(member))
                            .authority()
                            .equals(endpoint.authority()))
                    .flatMap(member -> MemberRuntime.of(spec).isolation().settingsAtAddress(spec, member).stream());
        } catch (OperatorException _) {
            return Stream.empty(); // the commands that use this file report its errors
        }
    }

    /** A loopback address becomes the member's, which a tunnel reaches. On its own loopback, this machine may have another etcd. */
    private static Optional<Endpoint> reachable(String url, Endpoint member) {
        URI listening = new Endpoint(url).uri().orElse(null);
        if (listening == null || listening.getHost() == null) {
            return Optional.empty();
        }
        String host = listening.getHost();
        String own = member.authority().replaceFirst(":\\d+$", "");
        if (LoopbackRule.isLocal(new Endpoint(url)) || host.equals(own)) {
            return Optional.of(new Endpoint("%s://%s:%d".formatted(listening.getScheme(), own, listening.getPort())));
        }
        return Optional.of(new Endpoint(url));
    }
}
