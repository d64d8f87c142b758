package dev.quorate.model.spec;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.StoreRevocations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The options that a cluster has from its creation on without asking for them: etcd's checks for corruption, a peer port that
 * refuses clients, and revocation lists. An option that the file sets itself, even to an empty text, is left alone.
 *
 * <p>They are derived whenever the file is read, and never written into it. So the file that created the cluster can be applied
 * again, and they follow the version of etcd and the TLS modes. The journal says which clusters have them.
 */
public record SafeDefaults(ClusterSpec spec) {

    private static final String PEER_LIST = "peer-" + StoreRevocations.LIST;

    /** The cluster with all of them that its file allows. */
    public ClusterSpec applied() {
        Map<Setting, String> all = new TreeMap<>(corruptionChecks());
        all.putAll(peerName());
        all.putAll(revocationLists());
        all.putAll(options());
        return spec.withConfiguration(spec.configuration().withOptions(all));
    }

    /** Under the names that every release with these checks can translate. */
    public Map<Setting, String> corruptionChecks() {
        return allowed(Map.of(Setting.INITIAL_CORRUPT_CHECK, "true", Setting.COMPACT_HASH_CHECK, "true"));
    }

    /** A name that every member's certificate has, also that of a later member, and no client's. */
    public Map<Setting, String> peerName() {
        List<AllowedPeers> rules = AllowedPeers.facingClients(spec);
        if (rules.isEmpty() || rules.stream().anyMatch(AllowedPeers::restricts)) {
            return Map.of();
        }
        return AllowedPeers.nameOfMembers(spec)
                .map(name -> allowed(Map.of(Setting.PEER_CERT_ALLOWED_HOSTNAME, name)))
                .orElse(Map.of());
    }

    /** One list for each CA, on the ports that ask for a certificate. */
    public Map<Setting, String> revocationLists() {
        boolean oneAuthority = spec.certificates().peerAuthority().isEmpty();
        String ofClients = own(Setting.CLIENT_CRL_FILE)
                .or(() -> oneAuthority ? own(Setting.PEER_CRL_FILE) : Optional.empty())
                .orElse(onHost(StoreRevocations.LIST));
        Map<Setting, String> lists = new TreeMap<>();
        if (spec.tls().clients() == TlsMode.MUTUAL) {
            lists.put(Setting.CLIENT_CRL_FILE, ofClients);
        }
        if (spec.tls().peers() == TlsMode.MUTUAL) {
            lists.put(Setting.PEER_CRL_FILE, oneAuthority ? ofClients : onHost(PEER_LIST));
        }
        return allowed(lists);
    }

    /** The command that gives a running cluster {@code wanted}, with the names of its etcd. It keeps the cluster's feature gates. */
    public String command(Map<Setting, String> wanted) {
        NodeSettings named = new NodeSettings(wanted)
                .namedFor(spec.etcd().version(), spec.configuration().form().rendered());
        return named.values().entrySet().stream()
                .map(option ->
                        " --option %s=%s%s".formatted(option.getKey(), gatesIn(option.getKey()), option.getValue()))
                .collect(Collectors.joining("", "cluster up", ""));
    }

    private String gatesIn(Setting option) {
        return option.kind() == Setting.Kind.GATES
                ? own(option).map(gates -> gates + ",").orElse("")
                : "";
    }

    private Map<Setting, String> options() {
        return spec.configuration().options();
    }

    private Optional<String> own(Setting option) {
        return new NodeSettings(options()).get(option);
    }

    private String onHost(String file) {
        return spec.certificates().directory().resolve(file).toString();
    }

    /** Those of {@code wanted} that the file does not set under any name, and that its etcd can read. */
    private Map<Setting, String> allowed(Map<Setting, String> wanted) {
        Map<Setting, String> allowed = new TreeMap<>(wanted);
        allowed.entrySet().removeIf(option -> options().containsKey(option.getKey()) || !adds(option));
        return allowed;
    }

    private boolean adds(Map.Entry<Setting, String> option) {
        var without = new NodeSettings(options());
        NodeSettings with = without.with(option.getKey(), option.getValue());
        EtcdVersion version = spec.etcd().version();
        boolean adds = false;
        for (NodeSpec member : spec.members()) {
            ConfigurationForm form = spec.on(member).configuration().form().rendered();
            NodeSettings before = member.overrides().applyTo(without);
            NodeSettings after = member.overrides().applyTo(with);
            if (!after.fit(version, form) || !before.fit(version, form)) {
                return false;
            }
            adds |= !after.namedFor(version, form).equals(before.namedFor(version, form));
        }
        return adds;
    }
}
