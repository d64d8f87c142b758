package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.MemberNames;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member and the hosts by which it is reached.
 *
 * @param settings its etcd configuration, if known
 */
record LintTarget(String member, List<Host> hosts, Optional<NodeSettings> settings) {

    static final String LOOPBACK = "127.0.0.1";
    static final String LOCALHOST = "localhost";

    /** Whether anyone connects to a host. */
    enum Need {
        NO,
        /** Possible, but no configuration says so. */
        MAYBE,
        YES
    }

    /**
     * @param from the sources that name the host, such as {@code listen-peer-urls}
     * @param clients whether clients connect to it
     * @param peers whether other members connect to it
     */
    record Host(String name, List<String> from, Need clients, Need peers) {
        Host {
            from = List.copyOf(from);
        }

        Host and(Host other) {
            return new Host(
                    name,
                    Stream.concat(from.stream(), other.from.stream()).distinct().toList(),
                    greater(clients, other.clients),
                    greater(peers, other.peers));
        }

        private static Need greater(Need one, Need other) {
            return one.compareTo(other) < 0 ? other : one;
        }
    }

    LintTarget {
        Map<String, Host> byName = new LinkedHashMap<>();
        hosts.forEach(host -> byName.merge(host.name(), host, Host::and));
        hosts = List.copyOf(byName.values());
    }

    /** A member as described by a flag or the cluster file. */
    static LintTarget of(MemberNames member) {
        List<Host> hosts = new ArrayList<>();
        member.names().forEach(name -> hosts.add(host(name.value(), "name", Need.YES, Need.YES)));
        member.publicNames().forEach(name -> hosts.add(host(name.value(), "public", Need.YES, Need.NO)));
        hosts.add(host(LOCALHOST, "loopback", Need.MAYBE, Need.NO));
        hosts.add(host(LOOPBACK, "loopback", Need.MAYBE, Need.NO));
        return new LintTarget(member.name(), hosts, Optional.empty());
    }

    /** A member as listed by a running cluster. */
    static LintTarget of(Member member) {
        List<Host> hosts = new ArrayList<>();
        ofUrls(member.peerUrls()).forEach(name -> hosts.add(host(name, "peer URL", Need.NO, Need.YES)));
        ofUrls(member.clientUrls()).forEach(name -> hosts.add(host(name, "client URL", Need.YES, Need.NO)));
        return new LintTarget(member.started() ? member.name() : member.hexId(), hosts, Optional.empty());
    }

    /** A member as described by its own configuration. */
    static LintTarget of(String member, NodeSettings settings) {
        return new LintTarget(member, new ConfiguredHosts(member, settings).all(), Optional.of(settings));
    }

    /** Adds names that clients use for every member, such as a load balancer's. */
    LintTarget with(List<AlternativeName> extra) {
        List<Host> more = new ArrayList<>(hosts);
        extra.forEach(name -> more.add(host(name.value(), "extra", Need.YES, Need.NO)));
        return new LintTarget(member, more, settings);
    }

    /** Combines what two sources say about the same member. */
    LintTarget and(LintTarget other) {
        List<Host> both = new ArrayList<>(hosts);
        both.addAll(other.hosts);
        return new LintTarget(member, both, settings.or(other::settings));
    }

    /** The path that an option of its etcd has, on the member's host. */
    Optional<String> file(Setting setting) {
        return settings.flatMap(each -> each.get(setting));
    }

    static Host host(String name, String from, Need clients, Need peers) {
        return new Host(name, List.of(from), clients, peers);
    }

    static List<String> ofUrls(Collection<String> urls) {
        return urls.stream()
                .map(Endpoint::new)
                .filter(endpoint -> endpoint.fault().isEmpty())
                .map(Endpoint::host)
                .distinct()
                .toList();
    }
}
