package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import java.util.List;
import java.util.Optional;

/** What several detectors need to know about where the members listen. */
record MemberAddresses(ClusterEvidence evidence) {

    static final String LISTEN_FOR_OTHERS =
            "add the host's address to listen-client-urls and advertise-client-urls, and restart etcd";

    /** The settings that the cluster file gives the process of {@code member}. */
    Optional<NodeSettings> wanted(MemberEvidence member) {
        return evidence.site()
                .runs()
                .cluster()
                .flatMap(cluster -> cluster.member(member.name())
                        .flatMap(own -> MemberRuntime.of(cluster).isolation().settingsOfProcess(cluster, own)));
    }

    static Cause onlyLocal(String member, String option) {
        return Cause.fact(
                Cause.Kind.SETTING,
                member,
                "etcd runs with only localhost in %s, so other hosts cannot connect".formatted(option));
    }

    /** As after a configuration file was copied from host to host. */
    Optional<String> ofAnother(String member) {
        SettingComparison settings = evidence.settings();
        return settings.of(member)
                .flatMap(own -> own.effective(Setting.ADVERTISE_CLIENT_URLS.flag())
                        .map(SettingEntry::value)
                        .filter(url -> !listensAt(own, url)))
                .filter(url -> url.startsWith("http") && !LoopbackRule.isLocal(new Endpoint(url)))
                .flatMap(url -> settings.members().stream()
                        .filter(other -> listensAt(other, url))
                        .findFirst()
                        .map(other -> "it advertises %s to clients, which is where %s listens"
                                .formatted(url, other.member())));
    }

    private static boolean listensAt(ObservedSettings member, String url) {
        return member.effective(Setting.LISTEN_CLIENT_URLS.flag())
                .filter(entry -> List.of(entry.value().split(",")).contains(url))
                .isPresent();
    }
}
