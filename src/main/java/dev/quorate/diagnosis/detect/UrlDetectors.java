package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.evidence.UnformedCluster;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Detectors for URLs in the member list that do not fit the settings of their members. */
final class UrlDetectors {

    private static final String ADVERTISE =
            "put an address that clients can reach in advertise-client-urls, and restart etcd";

    static final String LISTEN_FOR_OTHERS =
            "add the host's address to listen-client-urls and advertise-client-urls, and restart etcd";

    private UrlDetectors() {}

    /** Such a member may serve through the connections that it opens itself. Addresses can be forwarded, so a connection must fail too. */
    static Optional<Problem> peerUrls(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        for (PeerLink link : evidence.site().peers().links()) {
            if (link.from().equals(link.to())
                    && evidence.running().contains(link.to())
                    && (link.failed() || isClientPort(evidence, link))) {
                evidence.settings()
                        .of(link.to())
                        .flatMap(found -> found.notListeningAt(Setting.LISTEN_PEER_URLS, link.url()))
                        .ifPresent(listening -> {
                            causes.add(notAtPeerUrl(link, listening));
                            remedies.put(link.to(), peerUrlRemedy(evidence, link.to()));
                        });
            }
        }
        for (MemberEvidence member : evidence.members(MemberCondition.SERVES::equals)) {
            misplaced(evidence, member.state().orElseThrow().member().withName(member.name()))
                    .ifPresent(text -> {
                        causes.add(Cause.fact(Cause.Kind.PEER_UNREACHABLE, member.name(), text));
                        remedies.put(member.name(), peerUrlRemedy(evidence, member.name()));
                    });
        }
        List<String> corrected = RosterRow.misplaced(evidence);
        causes.removeIf(cause -> corrected.contains(cause.member()));
        remedies.keySet().removeAll(corrected);
        boolean explained = evidence.tooFewRun()
                || evidence.members().stream()
                        .anyMatch(member -> !StartObstacles.of(evidence, member).isEmpty());
        return explained
                ? Optional.empty()
                : Problem.ifAny(
                        ClusterCondition.PEER_UNREACHABLE, causes, Repair.each(Action.CHANGE_SETTING, remedies));
    }

    private static Cause notAtPeerUrl(PeerLink link, SettingEntry listening) {
        String fault = link.failed() ? "does not accept connections" : "has its client port";
        return Cause.fact(
                Cause.Kind.PEER_UNREACHABLE,
                link.to(),
                "its peer URL %s %s, and its listen-peer-urls is %s".formatted(link.url(), fault, listening.text()));
    }

    /** That works if all members have certificates, so it is a fault only if a log agrees. */
    static Optional<Problem> mixedPeerSchemes(ClusterEvidence evidence, ClusterState state) {
        List<String> plain = withScheme(evidence, Member::peerUrls, "http:");
        List<String> secure = withScheme(evidence, Member::peerUrls, "https:");
        if (!evidence.examined() || plain.isEmpty() || secure.isEmpty()) {
            return Optional.empty();
        }
        List<Cause> causes = List.of(Cause.fact(
                Cause.Kind.WARNING,
                "the peer URL has https on %s, but http on %s, as in an unfinished change of TLS"
                        .formatted(String.join(", ", secure), String.join(", ", plain))));
        List<String> distrusting = evidence.names(member -> plain.contains(member.name())
                && evidence.log(member).filter(RecentErrors::rejectsAuthority).isPresent());
        return Optional.of(
                distrusting.isEmpty()
                        ? Problem.of(causes, Repair.NONE)
                        : Problem.of(
                                        causes,
                                        Repair.of(
                                                Action.CHANGE_SETTING,
                                                distrusting,
                                                "set peer-trusted-ca-file, peer-cert-file and peer-key-file, and restart one member at a time; only then change the next peer URL to https"))
                                .named(ClusterCondition.PEER_UNREACHABLE));
    }

    static List<String> withScheme(ClusterEvidence evidence, Function<Member, List<String>> urls, String scheme) {
        return evidence.state().filter(ClusterState::quorum).stream()
                .flatMap(state -> state.members().stream())
                .filter(member -> String.join(",", urls.apply(member.member())).matches(scheme + "[^,]*"))
                .map(MemberState::name)
                .toList();
    }

    /** A connection succeeds, but meets another member or another protocol. */
    private static Optional<String> misplaced(ClusterEvidence evidence, Member listed) {
        String url = String.join(",", listed.peerUrls());
        String otherScheme = url.startsWith("https:") ? url.replace("https:", "http:") : url.replace("http:", "https:");
        if (!url.matches("http[^,]+")
                || new Endpoint(url).fault().isPresent()
                || LoopbackRule.isLocal(new Endpoint(url))) {
            return Optional.empty();
        }
        return evidence.settings().members().stream()
                .filter(each -> evidence.running().contains(each.member()))
                .flatMap(each -> each
                        .effective(Setting.LISTEN_PEER_URLS.flag())
                        .filter(entry -> each.member().equals(listed.name())
                                ? entry.value()
                                        .replace("//0.0.0.0:", "//" + new Endpoint(url).host() + ":")
                                        .equals(otherScheme)
                                : entry.value().equals(url))
                        .map(entry -> "the member list has %s as its peer URL, but %s listens at %s"
                                .formatted(url, each.member(), entry.text()))
                        .stream())
                .findFirst();
    }

    private static String peerUrlRemedy(ClusterEvidence evidence, String member) {
        if (evidence.quorum()) {
            return "if that peer URL is wrong, run 'member update %s --peer-urls URL'; otherwise correct listen-peer-urls and restart etcd"
                    .formatted(member);
        }
        return new UnformedCluster(evidence).hasNoTrace()
                ? "give listen-peer-urls, initial-advertise-peer-urls and initial-cluster the same peer address and port. etcd reads the last two only without data, so stop all members, move the contents of their data directories aside, and start them at the same time"
                : "make listen-peer-urls match that peer URL, and restart etcd";
    }

    private static boolean isClientPort(ClusterEvidence evidence, PeerLink link) {
        return evidence.settings()
                .effective(link.to(), Setting.LISTEN_CLIENT_URLS)
                .filter(entry -> hasPort(entry, link.url()))
                .isPresent();
    }

    /** Only clients that use the member list notice, and there may be none, so a member that answers needs no step. */
    static Optional<Problem> clientUrls(ClusterEvidence evidence) {
        List<Cause> causes = wrongClientUrls(evidence);
        return silences(evidence, causes)
                ? Problem.ifAny(
                        causes,
                        Repair.of(
                                Action.CHANGE_SETTING,
                                causes.stream().map(Cause::member).toList(),
                                ADVERTISE))
                : Optional.empty();
    }

    static List<Cause> misleadingClientUrls(ClusterEvidence evidence) {
        List<Cause> causes = wrongClientUrls(evidence);
        return causes.stream()
                .filter(_ -> !silences(evidence, causes))
                .map(cause -> new Cause(
                        cause.kind(), cause.member(), true, cause.text() + "; if a client fails, " + ADVERTISE))
                .toList();
    }

    private static List<Cause> wrongClientUrls(ClusterEvidence evidence) {
        List<String> corrected = RosterRow.misplaced(evidence);
        return evidence.state().filter(state -> state.quorum() && evidence.examined()).stream()
                .flatMap(state -> state.members().stream().filter(member -> !state.isOverwritten(member)))
                .filter(member -> !corrected.contains(member.name()))
                .filter(member -> !MemberEvidence.names(evidence.members(MemberCondition::needsData))
                        .contains(member.name()))
                .flatMap(member -> member
                        .onlyLocalClientUrls()
                        .or(() -> notListening(evidence, member))
                        .or(() -> evidence.settings().advertisesAnother(member.name()))
                        .map(text -> Cause.fact(Cause.Kind.WILDCARD_URL, member.name(), text))
                        .stream())
                .toList();
    }

    private static boolean silences(ClusterEvidence evidence, List<Cause> causes) {
        return causes.stream()
                .map(Cause::member)
                .anyMatch(name -> evidence.site().peers().closedClientUrls().containsKey(name)
                        || evidence.settings().advertisesAnother(name).isPresent());
    }

    /** A URL at which the member has answered is forwarded. */
    private static Optional<String> notListening(ClusterEvidence evidence, MemberState member) {
        List<String> urls = member.member().clientUrls();
        if (urls.size() != 1 || member.member().wildcardClientUrl().isPresent()) {
            return Optional.empty();
        }
        var url = new Endpoint(urls.getFirst());
        if (url.hasName()
                || (member.healthy()
                        && member.endpoint().map(Endpoint::authority).equals(Optional.of(url.authority())))) {
            return Optional.empty();
        }
        return evidence.settings()
                .of(member.name())
                .flatMap(found -> found.notListeningAt(Setting.LISTEN_CLIENT_URLS, url))
                .map(listening -> advertises(url, listening));
    }

    /** If etcd does not listen at a URL that fails, more time cannot help, and the certificate may be that of a proxy. */
    static Optional<Problem> frontedByProxy(ClusterEvidence evidence) {
        boolean handshake = evidence.client().failedHandshake().isPresent();
        List<Cause> causes = evidence.members(MemberCondition.RUNS::equals).stream()
                .filter(member -> !member.misconfigured()
                        && new RosterRow(evidence, member).wanted().isPresent())
                .filter(member -> (handshake || evidence.members().size() == 1) && !evidence.tooFewRun())
                .flatMap(member -> evidence.settings().of(member.name()).flatMap(UrlDetectors::otherPort).stream())
                .toList();
        String repair = handshake
                ? "if a proxy ends TLS at that URL, correct its certificate and restart it; otherwise check etcd's certificate and --cacert"
                : "if a proxy should serve that URL, start it; otherwise " + ADVERTISE;
        return Problem.ifAny(
                causes,
                Repair.of(
                        Action.CHANGE_SETTING,
                        causes.stream().map(Cause::member).toList(),
                        repair));
    }

    /** Another address alone may be translated by the network. */
    private static Optional<Cause> otherPort(ObservedSettings member) {
        return member.effective(Setting.ADVERTISE_CLIENT_URLS.flag())
                .filter(entry -> entry.value().matches("http[^,]+"))
                .map(entry -> new Endpoint(entry.value()))
                .flatMap(url -> member.notListeningAt(Setting.LISTEN_CLIENT_URLS, url)
                        .filter(listening -> url.fault().isEmpty() && !hasPort(listening, url))
                        .map(listening ->
                                Cause.fact(Cause.Kind.WILDCARD_URL, member.member(), advertises(url, listening))));
    }

    private static boolean hasPort(SettingEntry urls, Endpoint url) {
        return (urls.value() + ",").contains(":" + url.port() + ",");
    }

    private static String advertises(Endpoint url, SettingEntry listening) {
        return "it advertises %s to clients, but its listen-client-urls is %s".formatted(url, listening.text());
    }
}
