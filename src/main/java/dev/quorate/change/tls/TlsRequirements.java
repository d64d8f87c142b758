package dev.quorate.change.tls;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a cluster file must meet before TLS can be turned on while the cluster serves. */
record TlsRequirements(KnownCluster cluster, TlsSwitch change) {

    /** @throws OperatorException if the file alone shows that the switch cannot work */
    void require() {
        ClusterSpec wanted = cluster.switched().spec();
        MemberOwner.require(OwnerTask.CONFIGURE, wanted);
        MemberOwner.require(OwnerTask.TURN_ON_TLS, wanted);
        if (cluster.unverified().isPresent()) {
            throw refusal(
                    "the adopted cluster file has not been compared with all hosts yet",
                    "undo the change and run 'cluster up'; then turn TLS on");
        }
        if (cluster.lastComplete()
                .filter(before -> !before.etcd().version().equals(wanted.etcd().version()))
                .isPresent()) {
            throw alsoChanges("the version of etcd");
        }
        wanted.members().forEach(this::requireEditable);
        requireGateway(wanted);
        requireOneClientPort(wanted);
    }

    /**
     * @param present the cluster in the phase that it is in
     * @param wanted the cluster after the switch
     * @throws OperatorException if the switch cannot work with these members
     */
    void require(OperationContext present, OperationContext wanted) {
        requireSamePlaces(present);
        // Every host has its certificates before the first phase begins.
        if (change.phase() == TlsSwitch.Phase.PLAIN
                && change.ofClients()
                && change.to().clients().needsCertificate()
                && wanted.keepsCertificates()) {
            throw refusal(
                    "its certificates were issued elsewhere, so Quorate cannot issue those for the client port",
                    "undo the change, set certificates.authority.import to the CA, and run 'pki renew --install'; then turn TLS on");
        }
    }

    /** @throws OperatorException if the cluster file adds or moves a member */
    void requireSamePlaces(OperationContext present) {
        for (NodeLayout member : present.cluster().layouts(present.hosts())) {
            if (member.joins() || member.move().isPresent()) {
                throw member.joins()
                        ? alsoChanges("the members (%s has not joined yet)".formatted(member.name()))
                        : alsoChanges("the name, an address, a port or the data directory of " + member.name());
            }
        }
    }

    private void requireEditable(NodeSpec member) {
        if (!member.overrides().managed()) {
            throw refusal(
                    "%s has 'managed: false', so Quorate does not change its files".formatted(member.name()),
                    "remove 'managed: false' from the cluster file");
        }
        NodeSettings own = new NodeSettings(member.overrides().options());
        for (Setting option : urlOptions()) {
            List<String> urls = own.list(option);
            long plain = urls.stream().filter(url -> url.startsWith("http://")).count();
            // A member may keep a second listener for local clients without TLS.
            boolean allowed = option.equals(Setting.LISTEN_CLIENT_URLS) && plain < urls.size();
            if (plain > 0 && !allowed) {
                throw refusal(
                        "the option %s of %s still has a URL with http://".formatted(option.flag(), member.name()),
                        "change it to https:// in " + cluster.document().file());
            }
        }
    }

    private List<Setting> urlOptions() {
        List<Setting> options = new ArrayList<>();
        if (change.ofClients()) {
            options.addAll(List.of(Setting.LISTEN_CLIENT_URLS, Setting.ADVERTISE_CLIENT_URLS));
        }
        if (change.ofPeers()) {
            options.addAll(List.of(Setting.LISTEN_PEER_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS));
        }
        return options;
    }

    /** With a separate port for HTTP, etcd cannot serve both schemes on its client port, as it must while clients change to TLS. */
    private void requireOneClientPort(ClusterSpec wanted) {
        Setting option = Setting.LISTEN_CLIENT_HTTP_URLS;
        boolean separate = Stream.concat(Stream.of(wanted), cluster.lastComplete().stream())
                .flatMap(spec -> spec.members().stream()
                        .map(member -> new MemberSettings(spec.on(member)).of(member, MemberSettings.State.NEW)))
                .anyMatch(settings -> settings.get(option).isPresent());
        if (change.ofClients() && separate) {
            throw refusal(
                    "with %s, a member cannot serve clients both with and without TLS".formatted(option.flag()),
                    ("undo the change of TLS in %s, remove that option, and run 'cluster up'; then turn TLS on, and add"
                                    + " the option again")
                            .formatted(cluster.document().file()));
        }
    }

    /** The JSON gateway connects to its own member with the server certificate, also for clients that use no TLS. */
    private void requireGateway(ClusterSpec wanted) {
        boolean serverOnly = new ClusterCertificates(wanted)
                .plan().requests().stream()
                        .anyMatch(request -> request.profile() != CertificateProfile.PEER
                                && !request.usages().authenticatesClients());
        if (change.ofClients() && change.to().clients() == TlsMode.MUTUAL && serverOnly) {
            throw refusal(
                    "the server certificates would not allow clientAuth, so clients of the JSON gateway, such as Patroni,"
                            + " would fail from the first restart",
                    "add clientAuth to extended-key-usages of the server certificates in the cluster file");
        }
    }

    private OperatorException alsoChanges(String what) {
        return refusal(
                "the cluster file also changes " + what,
                "make one change at a time: keep only the change of TLS in %s, and run 'cluster up'"
                        .formatted(cluster.document().file()));
    }

    private OperatorException refusal(String reason, String hint) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT, "cannot turn TLS on for %s: %s".formatted(cluster.name(), reason), hint);
    }
}
