package dev.quorate.change.certificate;

import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the certificates that the members and this console depend on. A list that revokes one of them must not reach a host. */
record CertificateUsers(OperationContext cluster, ClusterAuthority authority) {

    private static final List<String> OF_CLIENT_PORT = List.of("cert-file", "client-cert-file");
    private static final List<String> OF_PEER_PORT = List.of("peer-cert-file", "peer-client-cert-file");

    /** @param replaceable whether a renewal gives the user a new certificate */
    record User(String name, boolean replaceable) {}

    /** @param others more files that the console logs in with */
    Map<String, User> bySerial(List<Path> others) throws InterruptedException {
        Map<String, User> users = new LinkedHashMap<>();
        for (NodeLayout member : OperationContext.current(cluster.all())) {
            serials(member).forEach(serial -> users.putIfAbsent(serial, new User(member.name(), true)));
        }
        if (!authority.isOnlyForPeers()) {
            Stream.concat(cluster.settings(cluster.all()).tls().certificate().stream(), others.stream())
                    .filter(Files::isReadable)
                    .forEach(file -> users.putIfAbsent(
                            PemFiles.certificates(file).getFirst().serialText(),
                            new User(
                                    "this console",
                                    file.startsWith(cluster.pki().directory()))));
        }
        return users;
    }

    /** What the host has; if that cannot be read, all that this machine has issued for the member or installed there. */
    private List<String> serials(NodeLayout member) throws InterruptedException {
        List<String> serials = new ArrayList<>();
        boolean reached =
                cluster.reached().stream().anyMatch(each -> each.name().equals(member.name()));
        for (Setting setting : settings(member)) {
            Optional<CertificateChain> chain =
                    reached ? new CertificatesInUse(member).chain(setting) : Optional.empty();
            serials.addAll(
                    chain.map(found -> List.of(found.leaf().serialText())).orElseGet(() -> recorded(member)));
        }
        return serials;
    }

    /** The ports of another CA count if they read the same list. */
    private List<Setting> settings(NodeLayout member) {
        NodeSettings settings = member.node().settings();
        Optional<Path> list = settings.path(Setting.CLIENT_CRL_FILE);
        boolean both = authority.scope() == ClusterAuthority.Scope.BOTH
                || (list.isPresent() && list.equals(settings.path(Setting.PEER_CRL_FILE)));
        return Stream.concat(
                        both || !authority.isOnlyForPeers() ? OF_CLIENT_PORT.stream() : Stream.empty(),
                        both || authority.isOnlyForPeers() ? OF_PEER_PORT.stream() : Stream.empty())
                .flatMap(flag -> Setting.ofFlag(flag).stream())
                .filter(setting -> settings.path(setting).isPresent())
                .toList();
    }

    private List<String> recorded(NodeLayout member) {
        PkiStore store = authority.store(cluster.pki());
        Set<String> names = authority.requests().stream()
                .filter(request -> request.profile() != CertificateProfile.CLIENT)
                .filter(request ->
                        request.special().member().orElse(member.name()).equals(member.name()))
                .map(CertificateRequest::name)
                .collect(Collectors.toSet());
        return Stream.concat(
                        names.stream()
                                .flatMap(name -> store.find(name).stream())
                                .map(each -> each.certificate().serialText()),
                        store.installations().values().stream()
                                .filter(entry -> names.contains(entry.get("name"))
                                        && entry.get("where").startsWith(member.name() + ":"))
                                .map(entry -> entry.get("serial")))
                .toList();
    }
}
