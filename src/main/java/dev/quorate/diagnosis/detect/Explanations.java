package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.KubeadmNodes;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is worth knowing about a cluster. An explanation is only text, so it cannot change the verdict or a step. */
final class Explanations {

    /** More would hide the fault, and {@code doctor} shows all. */
    private static final int MAX_SETTINGS = 5;

    private static final List<Function<ClusterEvidence, List<Cause>>> ALL = List.of(
            Explanations::sharedNames,
            Explanations::misplaced,
            RunDetectors::causes,
            Explanations::reinstalled,
            UrlDetectors::misleadingClientUrls,
            Explanations::createdWithDefaults,
            Explanations::gateways,
            Explanations::localClientsOnly,
            Explanations::operationUnfinished,
            Explanations::packetLoss,
            Explanations::seenFromHere,
            Explanations::disagreements,
            Explanations::mixedClientSchemes,
            Explanations::neverGrown,
            Explanations::snapshotGiven,
            RiskDetectors::temporaryData);

    private Explanations() {}

    /** @param sound whether all invariants hold */
    static List<Cause> of(ClusterEvidence evidence, boolean sound) {
        return Stream.concat(
                        ALL.stream().flatMap(each -> each.apply(evidence).stream()),
                        CheckTable.warnings(evidence, sound).stream())
                .toList();
    }

    /** etcd's own error does not mention it. Members that serve show their names in the member list: see {@link NameDetector}. */
    private static List<Cause> sharedNames(ClusterEvidence evidence) {
        Map<String, String> names = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            evidence.settings()
                    .effective(member.name(), Setting.NAME)
                    .map(SettingEntry::value)
                    .filter(NodeSpec::isValidName)
                    .ifPresent(name -> names.put(member.name(), name));
        }
        List<String> serving = evidence.names(MemberCondition.SERVES);
        return names.entrySet().stream()
                .filter(own ->
                        !serving.contains(own.getKey()) && Collections.frequency(names.values(), own.getValue()) > 1)
                .map(own -> Cause.fact(
                        Cause.Kind.SETTING,
                        own.getKey(),
                        "its name, %s, is also that of another member".formatted(own.getValue())))
                .toList();
    }

    private static List<Cause> misplaced(ClusterEvidence evidence) {
        return RosterRow.all(evidence)
                .filter(row ->
                        row.isMisplaced() || evidence.conditionOf(row.member()).needsData())
                .flatMap(row -> row.causes().stream())
                .toList();
    }

    private static List<Cause> reinstalled(ClusterEvidence evidence) {
        return evidence.names(new KubeadmNodes(evidence)::isReinstalled).stream()
                .map(name -> Cause.fact(Cause.Kind.HOST_OBSTACLE, name, "the node has no etcd manifest and no data"))
                .toList();
    }

    private static List<Cause> gateways(ClusterEvidence evidence) {
        return evidence.client().load().unusableGateways().stream()
                .filter(_ ->
                        evidence.allServe() && evidence.site().runs().servers().isEmpty())
                .map(path -> Cause.fact(Cause.Kind.GATEWAY, path.member(), path.problem()))
                .toList();
    }

    /** TCP counts from the beginning of a connection, so the loss may be over, and it is only reported. */
    private static List<Cause> packetLoss(ClusterEvidence evidence) {
        return evidence.site().peers().links().stream()
                .filter(link -> link.result() == PeerLink.Result.LOSSY)
                .map(link -> Cause.fact(
                        Cause.Kind.WARNING,
                        link.from(),
                        "a connection to %s had to send %s %% of its packets again; check that link for packet loss or congestion"
                                .formatted(link.to(), link.detail())))
                .toList();
    }

    /** This machine may have other name servers and other firewall rules than the members, so these are guesses. */
    private static List<Cause> seenFromHere(ClusterEvidence evidence) {
        List<Cause> guesses = new ArrayList<>();
        for (PeerLink link : fromHere(evidence.site().peers().unresolved())) {
            String text =
                    "%s: its peer name %s does not resolve on this machine; check whether it resolves on the members' hosts"
                            .formatted(link.to(), link.url().host());
            guesses.add(new Cause(Cause.Kind.NAME_UNRESOLVED, link.to(), false, text));
        }
        for (PeerLink link : fromHere(evidence.site().peers().blocked(evidence.answering()))) {
            String text = "%s: this machine cannot connect to its peer URL %s; check whether the other members can"
                    .formatted(link.to(), link.url());
            guesses.add(new Cause(Cause.Kind.PEER_UNREACHABLE, link.to(), false, text));
        }
        return guesses;
    }

    private static List<PeerLink> fromHere(List<PeerLink> links) {
        return links.stream().filter(link -> !link.fromMember()).toList();
    }

    private static List<Cause> disagreements(ClusterEvidence evidence) {
        Map<String, List<Finding>> findings = evidence.settings().findings();
        List<String> settings = List.copyOf(findings.keySet());
        List<Cause> causes = findings.values().stream()
                .limit(MAX_SETTINGS)
                .flatMap(List::stream)
                .map(finding -> Cause.of(Cause.Kind.SETTING, finding, finding.message()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (settings.size() > MAX_SETTINGS) {
            causes.add(Cause.fact(
                    Cause.Kind.SETTING,
                    "doctor also reports " + String.join(", ", settings.subList(MAX_SETTINGS, settings.size()))));
        }
        if (evidence.subject().unknown().isEmpty()) {
            evidence.site().runs().cluster().ifPresent(cluster -> causes.addAll(unlikeClusterFile(evidence, cluster)));
        }

        return causes;
    }

    /** Addresses and paths cannot be compared between members. For one that does not serve, the cluster file is the other source. */
    private static List<Cause> unlikeClusterFile(ClusterEvidence evidence, ClusterSpec cluster) {
        Isolation isolation = MemberRuntime.of(cluster).isolation();
        // Data that seems lost may only be in another directory.
        List<String> serving = evidence.fallenFrom().isPresent() ? List.of() : evidence.names(MemberCondition.SERVES);
        List<String> misplaced = RosterRow.misplaced(evidence);
        List<Cause> causes = new ArrayList<>();
        for (NodeSpec member : cluster.members()) {
            evidence.settings()
                    .of(member.name())
                    .filter(found -> !serving.contains(found.member()) && !misplaced.contains(found.member()))
                    .flatMap(found ->
                            isolation.settingsOfProcess(cluster, member).map(found::unlike))
                    .filter(differences -> !differences.isEmpty())
                    .map(differences -> "not as in the cluster file: " + SettingEntry.list(differences))
                    .ifPresent(text -> causes.add(Cause.fact(Cause.Kind.SETTING, member.name(), text)));
        }
        return causes;
    }

    /** In a larger cluster, an outdated list is usual. */
    private static List<Cause> neverGrown(ClusterEvidence evidence) {
        if (evidence.members().size() > 1
                || !evidence.quorum()
                || evidence.client().identities().anyMatch(EndpointEvidence.Identity::hasDefaultMembership)) {
            return List.of();
        }
        String member = evidence.members().getFirst().name();
        return evidence.settings()
                .effective(member, Setting.INITIAL_CLUSTER)
                .filter(entry -> Stream.of(entry.value().split(","))
                                .map(each -> each.replaceFirst("=.*", ""))
                                .distinct()
                                .count()
                        > 1)
                .map(
                        _ -> List.of(
                                Cause.fact(
                                        Cause.Kind.WARNING,
                                        member,
                                        "it is the only member, although its initial-cluster lists others; etcd ignores that setting once it has data, so add members with 'cluster grow' or 'member add'")))
                .orElse(List.of());
    }

    /** A package that starts etcd when it is installed has this result, and so has a restore without flags. */
    private static List<Cause> createdWithDefaults(ClusterEvidence evidence) {
        List<Cause> causes = evidence.client()
                .identities()
                .filter(EndpointEvidence.Identity::hasDefaultMembership)
                .map(EndpointEvidence.Identity::member)
                .filter(name -> evidence.members().size() > 1
                        || evidence.settings()
                                .effective(name, Setting.INITIAL_CLUSTER)
                                .filter(entry -> entry.value().contains(","))
                                .isPresent())
                .map(
                        name -> Cause.fact(
                                Cause.Kind.SETTING,
                                name,
                                "its data was created or restored with etcd's defaults, as a cluster of one at http://localhost:2380; etcd ignores initial-cluster once it has data"))
                .toList();
        return causes;
    }

    /** That may be intended, but a client on another machine learns only that its connection is refused. */
    private static List<Cause> localClientsOnly(ClusterEvidence evidence) {
        List<Cause> causes = evidence.settings().members().stream()
                .filter(found -> evidence.allServe()
                        && evidence.hosts()
                        && evidence.subject().unknown().isPresent()
                        && found.listensOnlyLocally(Setting.LISTEN_CLIENT_URLS.flag()))
                .map(found -> Cause.fact(
                        Cause.Kind.WARNING,
                        found.member(),
                        "it accepts only clients on its own host; if others need it, "
                                + UrlDetectors.LISTEN_FOR_OTHERS))
                .toList();
        return causes;
    }

    private static List<Cause> mixedClientSchemes(ClusterEvidence evidence) {
        List<String> plain = UrlDetectors.withScheme(evidence, Member::clientUrls, "http:");
        List<String> secure = UrlDetectors.withScheme(evidence, Member::clientUrls, "https:");
        if (!evidence.examined() || plain.isEmpty() || secure.isEmpty()) {
            return List.of();
        }
        String text =
                "the client URL has https on %s, but http on %s, so a client may reach only some members; use one scheme in the client URLs of all"
                        .formatted(String.join(", ", secure), String.join(", ", plain));
        return List.of(Cause.fact(Cause.Kind.WARNING, text));
    }

    /** An unfinished change is no fault, and only the operator knows whether to continue it or to abandon it. So it has no repair. */
    private static List<Cause> operationUnfinished(ClusterEvidence evidence) {
        if (!evidence.examined()) {
            return List.of();
        }
        List<Cause> causes = evidence.records().unfinishedChanges().stream()
                .map(operation -> Cause.fact(Cause.Kind.OPERATION_UNFINISHED, operation.text()))
                .toList();
        return causes;
    }

    /** The operator has named a snapshot to restore by hand. The plan adds the procedure. */
    private static List<Cause> snapshotGiven(ClusterEvidence evidence) {
        if (!evidence.needsManualRepairs()) {
            return List.of();
        }
        return evidence.records()
                .snapshot()
                .map(source -> {
                    VerifiedSnapshot snapshot = source.snapshot();
                    List<String> names = RestorableSnapshot.voters(source.members()).stream()
                            .map(Member::name)
                            .toList();
                    String text = "%s was verified: revision %d, saved %s, %s"
                            .formatted(
                                    snapshot.file(),
                                    snapshot.revision(),
                                    AdviceText.time(snapshot.saved()),
                                    names.isEmpty() ? "no usable member list" : "members " + String.join(", ", names));
                    return List.of(Cause.fact(Cause.Kind.SNAPSHOT, text));
                })
                .orElse(List.of());
    }
}
