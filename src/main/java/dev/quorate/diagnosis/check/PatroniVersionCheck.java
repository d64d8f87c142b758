package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.application.PatroniLockout;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.session.clients.SeenApplication;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a Patroni that is too old for this etcd. It can keep working while it runs, so nothing else shows that. */
public final class PatroniVersionCheck {

    private PatroniVersionCheck() {}

    /** If only a newer etcd would lock it out, that is a note, because a package manager can upgrade etcd without any plan. */
    public static void check(ExaminedCluster cluster, Findings findings) {
        for (SeenApplication patroni : cluster.store().applications().patroni()) {
            Stream.concat(
                            members(cluster).map(member -> member.finding(patroni.described(), patroni.nodes())),
                            members(cluster).map(member -> member.beforeUpgrade(patroni.described(), patroni.nodes())))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresent(findings::add);
        }
    }

    static List<CheckGap> gaps(ExaminedCluster cluster) {
        return cluster.store().applications().patroni().stream()
                .filter(patroni -> members(cluster).anyMatch(member -> member.lacksVersion(patroni.nodes())))
                .map(patroni ->
                        CheckGap.unknown("", "the keys of %s do not show its version".formatted(patroni.described())))
                .toList();
    }

    private static Stream<PatroniLockout> members(ExaminedCluster cluster) {
        return cluster.state().members().stream()
                .flatMap(member -> member.status().map(EndpointStatus::version).flatMap(EtcdVersion::parse).stream()
                        .map(version -> new PatroniLockout(
                                version,
                                cluster.store().authentication(),
                                certificates(cluster.evidence(), member),
                                jwt(cluster.evidence(), member))));
    }

    private static Optional<Boolean> certificates(ClusterEvidence evidence, MemberState member) {
        return PatroniLockout.certificates(
                member.member().clientUrls(),
                evidence.settings()
                        .effective(member.name(), Setting.CLIENT_CERT_AUTH)
                        .map(entry -> entry.sameValue("true"))
                        .or(() -> evidence.site()
                                .runs()
                                .cluster()
                                .map(spec -> spec.tls().clients() == TlsMode.MUTUAL)));
    }

    private static boolean jwt(ClusterEvidence evidence, MemberState member) {
        return PatroniLockout.isJwt(evidence.settings()
                .effective(member.name(), Setting.AUTH_TOKEN)
                .map(SettingEntry::value)
                .or(() -> evidence.site()
                        .runs()
                        .cluster()
                        .map(spec -> spec.configuration().options().get(Setting.AUTH_TOKEN))));
    }
}
