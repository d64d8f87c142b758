package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.feature.admin.pki.LintTarget.Host;
import dev.quorate.feature.admin.pki.LintTarget.Need;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The hosts by which a member is reached, according to its configuration: those in the TLS URLs where it listens and that it
 * advertises.
 */
final class ConfiguredHosts {

    private static final Set<String> EVERYWHERE = Set.of("0.0.0.0", "::");
    private static final Set<String> ITSELF = Set.of(LintTarget.LOOPBACK, "::1", LintTarget.LOCALHOST);

    private final String member;
    private final NodeSettings settings;
    private final List<Host> hosts = new ArrayList<>();

    ConfiguredHosts(String member, NodeSettings settings) {
        this.member = member;
        this.settings = settings;
    }

    List<Host> all() {
        peers(Setting.LISTEN_PEER_URLS);
        peers(Setting.INITIAL_ADVERTISE_PEER_URLS);
        initialCluster();
        clients(Setting.LISTEN_CLIENT_URLS);
        clients(Setting.ADVERTISE_CLIENT_URLS);
        clients(Setting.LISTEN_METRICS_URLS);
        return hosts;
    }

    private void peers(Setting setting) {
        for (String host : secured(setting)) {
            if (!EVERYWHERE.contains(host)) {
                hosts.add(LintTarget.host(host, setting.flag(), Need.NO, Need.YES));
            }
        }
    }

    /** Other members use this URL until they know the advertised ones. */
    private void initialCluster() {
        for (String entry : settings.list(Setting.INITIAL_CLUSTER)) {
            if (entry.startsWith(member + "=https://")) {
                LintTarget.ofUrls(List.of(entry.substring(member.length() + 1)))
                        .forEach(host ->
                                hosts.add(LintTarget.host(host, Setting.INITIAL_CLUSTER.flag(), Need.NO, Need.YES)));
            }
        }
    }

    private void clients(Setting setting) {
        for (String host : secured(setting)) {
            if (!EVERYWHERE.contains(host)) {
                hosts.add(LintTarget.host(host, setting.flag(), Need.YES, Need.NO));
            }
            if (EVERYWHERE.contains(host) || ITSELF.contains(host)) {
                hosts.add(LintTarget.host(LintTarget.LOCALHOST, "loopback", Need.MAYBE, Need.NO));
                hosts.add(LintTarget.host(LintTarget.LOOPBACK, "loopback", Need.MAYBE, Need.NO));
            }
        }
    }

    private List<String> secured(Setting setting) {
        return LintTarget.ofUrls(settings.list(setting).stream()
                .filter(url -> new Endpoint(url).secure())
                .toList());
    }
}
