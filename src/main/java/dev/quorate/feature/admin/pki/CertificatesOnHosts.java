package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.nodeconfig.Setting;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The certificates that the members have on their hosts, which can differ from the copies on this machine.
 *
 * @param files by member, then by the option of etcd that names the file. A member whose host was not read is missing
 * @param findings what keeps members from using them, and the hosts that could not be read
 */
record CertificatesOnHosts(Map<String, Map<Setting, Certificate>> files, List<Finding> findings) {

    static final CertificatesOnHosts NONE = new CertificatesOnHosts(Map.of(), List.of());

    /** Reads nothing of a cluster that was not created yet, or that has no hosts. */
    static CertificatesOnHosts of(SharedServices shared) throws InterruptedException {
        KnownCluster cluster = shared.clusterChoice().current();
        if (cluster.isNew() || MemberRuntime.of(cluster.spec()).site().createsHosts()) {
            return NONE;
        }
        try (Hosts open = shared.clusterHosts().open(cluster.spec())) {
            return of(
                    cluster.layouts(member -> new ReadOnlyHost(open.of(member))),
                    shared.clock().instant());
        }
    }

    static CertificatesOnHosts of(List<NodeLayout> members, Instant now) throws InterruptedException {
        var all = new CertificatesOnHosts(new ConcurrentHashMap<>(), new CopyOnWriteArrayList<>());
        List<NodeLayout> read =
                ParallelWork.onHosts(
                                members, member -> all.check(member, now) ? List.of(member) : List.<NodeLayout>of())
                        .stream()
                        .flatMap(List::stream)
                        .toList();
        for (NodeLayout member : read) {
            new CertificatesInUse(member).obstacles(read).forEach(obstacle -> all.add(member, obstacle));
        }
        all.findings.sort(Comparator.comparing(Finding::message));
        return all;
    }

    /** Returns whether the host has answered. */
    private boolean check(NodeLayout member, Instant now) throws InterruptedException {
        String name = member.member().name();
        try {
            StartRequirements.Result start = new StartRequirements(member.node()).ofCertificates();
            start.obstacles().forEach(obstacle -> add(member, obstacle));
            start.unchecked()
                    .forEach(what -> findings.add(Finding.note(
                            name + ": Quorate could not check " + what,
                            "fix that on the host, then run pki lint again")));
        } catch (OperatorException e) {
            findings.add(Finding.warning(
                    "%s: its host could not be read, so only the copies on this machine were checked: %s"
                            .formatted(name, e.failure().what()),
                    "run pki lint again when the host answers"));
            return false;
        }
        Map<Setting, Certificate> found = new HashMap<>();
        for (Setting setting : List.of(Setting.CERT_FILE, Setting.PEER_CERT_FILE)) {
            new CertificatesInUse(member).chain(setting).ifPresent(chain -> found.put(setting, chain.leaf()));
        }
        found.entrySet().stream()
                .filter(file -> !file.getValue().validity().holdsAt(now))
                .forEach(file -> findings.add(Finding.blocker(
                        "%s: %s has expired or is not valid yet"
                                .formatted(
                                        name,
                                        member.node()
                                                .settings()
                                                .path(file.getKey())
                                                .orElseThrow()),
                        UsableHints.of(member.spec()).in("run recover certificates"))));
        files.put(name, found);
        return true;
    }

    private void add(NodeLayout member, HostFact obstacle) {
        findings.add(Finding.blocker(member.member().name() + ": " + obstacle.what(), obstacle.remedy()));
    }
}
