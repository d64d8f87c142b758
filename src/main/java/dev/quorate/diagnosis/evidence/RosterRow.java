package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the name and the URLs of one member, in its settings and in the member list, with those that the cluster file or the adoption has for it. */
public record RosterRow(ClusterEvidence evidence, MemberEvidence member) {

    private static final List<Setting> URLS = List.of(
            Setting.LISTEN_PEER_URLS,
            Setting.INITIAL_ADVERTISE_PEER_URLS,
            Setting.LISTEN_CLIENT_URLS,
            Setting.ADVERTISE_CLIENT_URLS);

    public static Stream<RosterRow> all(ClusterEvidence evidence) {
        return evidence.members().stream().map(member -> new RosterRow(evidence, member));
    }

    /** The members that {@link #isMisplaced}. */
    public static List<String> misplaced(ClusterEvidence evidence) {
        return evidence.names(member -> new RosterRow(evidence, member).isMisplaced());
    }

    /** The settings that the cluster file gives its process. */
    public Optional<NodeSettings> wanted() {
        return evidence.site()
                .runs()
                .cluster()
                .flatMap(cluster -> cluster.member(member.name())
                        .flatMap(own -> MemberRuntime.of(cluster).isolation().settingsOfProcess(cluster, own)));
    }

    /** The URL settings that {@code found} does not have as {@code wanted}. What a script computes is not compared. */
    public static List<SettingEntry> differences(ObservedSettings found, NodeSettings wanted) {
        return URLS.stream()
                .flatMap(option -> found
                        .effective(option.flag())
                        .filter(entry -> !entry.value().matches(".*[$%*].*"))
                        .filter(entry -> wanted.get(option)
                                .filter(value -> !entry.sameValue(value))
                                .isPresent())
                        .stream())
                .toList();
    }

    /** During a change, the members are expected to differ from its target. */
    private boolean isComparable() {
        return member.host().isPresent()
                && evidence.records().unfinished().isEmpty()
                && evidence.site().history().moved().isEmpty();
    }

    public List<SettingEntry> wrongSettings() {
        return Stream.concat(wrongName().stream(), wrongUrls().stream()).toList();
    }

    /** Whether its files have the right values, and only its process has not read them. */
    public boolean awaitsRestart() {
        return evidence.settings().of(member.name()).stream()
                .flatMap(found -> found.entries().stream())
                .filter(entry -> entry.status() == SettingEntry.Status.PENDING)
                .anyMatch(entry -> wrongSettings().stream()
                        .anyMatch(wrong ->
                                wrong.setting().equals(entry.setting()) && entry.sameValue(rightValue(wrong))));
    }

    /** Another name may be intended, unless it does not identify the member. */
    private Optional<SettingEntry> wrongName() {
        return evidence.settings()
                .effective(member.name(), Setting.NAME)
                .filter(entry ->
                        isMisnamed() && isComparable() && wanted().isPresent() && !entry.sameValue(member.name()));
    }

    /** Whether the name in its entry is shared or unusable. */
    public boolean isMisnamed() {
        return member.state()
                .filter(own -> !own.alias().isEmpty()
                        && !own.alias().equals(own.member().name()))
                .filter(own -> !evidence.state().orElseThrow().isOverwritten(own))
                .isPresent();
    }

    /** None if all members have moved their client ports by themselves, because the file is then the likelier mistake. */
    private List<SettingEntry> wrongUrls() {
        return isComparable() && !all(evidence).allMatch(RosterRow::hasMovedClients)
                ? evidence.settings()
                        .of(member.name())
                        .filter(found -> member.misconfigured() || hasAnyUrl(found))
                        .flatMap(found -> wanted().map(wanted -> differences(found, wanted)))
                        .orElse(List.of())
                : List.of();
    }

    /** A process that ends while it is read shows no settings at all. */
    private static boolean hasAnyUrl(ObservedSettings found) {
        return URLS.stream()
                .flatMap(option -> found.effective(option.flag()).stream())
                .anyMatch(entry -> !found.isDefault(entry));
    }

    /** Whether somebody else has given it other client URLs, at which it can work. */
    public boolean hasMovedClients() {
        return evidence.site().runs().isAdopted()
                && evidence.subject().unknown().isEmpty()
                && evidence.settings()
                        .of(member.name())
                        .filter(found -> found.effective(Setting.ADVERTISE_CLIENT_URLS.flag())
                                .filter(url -> !found.isDefault(url))
                                .flatMap(
                                        url -> Stream.of(url.value().split(",")).findFirst())
                                .filter(url -> found.notListeningAt(Setting.LISTEN_CLIENT_URLS, new Endpoint(url))
                                        .isEmpty())
                                .isPresent())
                        .flatMap(found -> wanted().map(wanted -> differences(found, wanted)))
                        .filter(wrong -> wrong.stream()
                                .anyMatch(entry -> entry.setting().equals(Setting.LISTEN_CLIENT_URLS.flag())))
                        .isPresent();
    }

    /** That of the cluster file. Without one, a member that is not listed has only its own. */
    public Optional<Endpoint> peerUrl() {
        return evidence.site()
                .runs()
                .cluster()
                .flatMap(cluster -> cluster.member(member.name())
                        .map(own -> new Endpoint(new MemberUrls(cluster).advertisePeers(own))))
                .or(() -> evidence.settings()
                        .effective(member.name(), Setting.INITIAL_ADVERTISE_PEER_URLS)
                        .filter(own -> !member.listed() && own.value().matches("http[^,]+"))
                        .map(own -> new Endpoint(own.value())));
    }

    /** From a member that responds, else from its own data. */
    private Optional<Member> entry() {
        return member.state()
                .map(MemberState::member)
                .or(() -> evidence.state().isPresent() || member.hasCopiedData()
                        ? Optional.empty()
                        : member.data().flatMap(DataDirectory::ownEntry))
                .filter(entry -> !entry.peerUrls().isEmpty());
    }

    /** Its peer URL in the member list, if that is not the wanted one while another member's is. */
    public Optional<String> wrongEntry() {
        if (!isComparable() || all(evidence).noneMatch(RosterRow::hasRightEntry)) {
            return Optional.empty();
        }
        return peerUrl()
                .flatMap(url -> entry().map(Member::peerUrls)
                        .filter(listed -> listed.stream().map(Endpoint::new).noneMatch(each -> mayBeSame(each, url))))
                .map(listed -> String.join(",", listed))
                .filter(listed -> !isIntended(listed));
    }

    private boolean hasRightEntry() {
        return peerUrl()
                .flatMap(url -> entry().filter(entry -> entry.peerUrls().contains(url.text())))
                .isPresent();
    }

    private static boolean mayBeSame(Endpoint listed, Endpoint wanted) {
        return listed.fault().isEmpty()
                && listed.secure() == wanted.secure()
                && listed.port() == wanted.port()
                && (listed.host().equals(wanted.host())
                        || (listed.hasName() != wanted.hasName() && !LoopbackRule.isLocal(listed)));
    }

    /** Somebody may have moved it by hand, and only the cluster file is out of date. */
    private boolean isIntended(String listed) {
        return evidence.subject().unknown().isEmpty()
                && member.lastError().isEmpty()
                && !LoopbackRule.isLocal(new Endpoint(listed))
                && advertises(listed);
    }

    private boolean advertises(String urls) {
        return evidence.settings()
                .effective(member.name(), Setting.INITIAL_ADVERTISE_PEER_URLS)
                .filter(own -> own.sameValue(urls))
                .isPresent();
    }

    /** Whether {@code unstarted} was added for this member, although with another peer URL. etcd's error shows which entry it has tried. */
    public boolean isMeantBy(Member unstarted) {
        String listed = String.join(",", unstarted.peerUrls());
        return !member.listed()
                && peerUrl()
                        .filter(url -> unstarted.peerHosts().contains(url.host())
                                || advertises(listed)
                                || member.lastError().contains(listed))
                        .isPresent();
    }

    /** Whether it has its data and does not pass the proof, and a wrong URL can be the reason. */
    public boolean isMisplaced() {
        MemberCondition condition = evidence.conditionOf(member);
        boolean fails = switch (condition) {
            case SERVES -> isUnreachable();
            case STOPPED -> !member.is(ServiceStatus.State.STOPPED);
            default -> condition.canVote();
        };
        return fails && (!wrongUrls().isEmpty() || wrongEntry().isPresent());
    }

    /** A member can serve through the connections that it opens itself. A wrong scheme lets a connection succeed. */
    private boolean isUnreachable() {
        PeerNetwork network = evidence.site().peers();
        return network.closedClientUrls().containsKey(member.name())
                || evidence.settings().advertisesAnother(member.name()).isPresent()
                || network.links().stream().anyMatch(link -> link.to().equals(member.name()) && link.failed())
                || wrongEntry().map(Endpoint::new).filter(LoopbackRule::isLocal).isPresent()
                || wrongEntry()
                        .filter(listed -> listed.startsWith("https:")
                                != peerUrl().orElseThrow().secure())
                        .isPresent()
                || wrongUrls().stream()
                        .anyMatch(entry -> entry.setting().startsWith("listen-") && hasOtherScheme(entry));
    }

    public boolean concernsPeers() {
        return wrongEntry().isPresent()
                || wrongSettings().stream().anyMatch(entry -> entry.setting().contains("peer"));
    }

    private boolean hasOtherScheme(SettingEntry entry) {
        return entry.value().contains("https:") != rightValue(entry).contains("https:");
    }

    public String rightValue(SettingEntry entry) {
        return wanted().orElseThrow()
                .get(Setting.ofFlag(entry.setting()).orElseThrow())
                .orElseThrow();
    }

    /** What is wrong, with the right values. */
    public List<Cause> causes() {
        Stream<String> settings = wrongUrls().stream()
                .map(entry ->
                        "its %s is %s, but should be %s".formatted(entry.setting(), entry.text(), rightValue(entry)));
        Stream<String> listed = wrongEntry().stream()
                .map(url -> "the member list has the peer URL %s, but should have %s"
                        .formatted(url, peerUrl().orElseThrow()));
        Stream<String> added = new AddedMembers(evidence)
                .all().stream()
                        .filter(entry -> isMeantBy(entry)
                                && !entry.peerUrls()
                                        .contains(peerUrl().orElseThrow().text()))
                        .map(entry -> "probably it was added as %s, with the peer URL %s instead of %s"
                                .formatted(
                                        entry.hexId(),
                                        String.join(",", entry.peerUrls()),
                                        peerUrl().orElseThrow()));
        return Stream.of(added, listed, settings)
                .flatMap(texts -> texts)
                .map(text -> Cause.fact(Cause.Kind.CONFIGURATION_DIFFERS, member.name(), text))
                .toList();
    }
}
