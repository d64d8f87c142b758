package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adoption.HostAdopter.Installed;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member N is at 10.0.0.N. The initial cluster calls the members a, b and c. */
class RosterTest {

    @Test
    void twoMembersOfOneNameAreBothFound() {
        List<Member> listed = listed("b", "b", "c");
        Installed first = installed(1, "b", 0xc1, listed);
        var both = new Roster(List.of(first, installed(2, "b", 0xc1, listed)));

        assertThat(new Roster(List.of(first)).missing())
                .containsExactly(NodeSpec.of("b", "10.0.0.2"), NodeSpec.of("c", "10.0.0.3"));
        assertThat(both.rows()).extracting(row -> row.etcd().name()).containsExactlyInAnyOrder("a", "b");
        assertThat(both.missing()).extracting(NodeSpec::name).containsExactly("c");
    }

    @Test
    void ofTwoEqualHistoriesTheOneWhoseHostsWereFoundCounts() {
        List<Member> right = listed("a", "b", "c");
        List<Member> mistyped =
                List.of(new Member(1, "a", List.of(url(99)), List.of(), false), right.get(1), right.get(2));
        Installed bare = withoutData(
                installed(1, "default", 0xc1, right, NodeSettings.NONE.with(Setting.LISTEN_PEER_URLS, url(1))));
        Installed second = installed(2, "b", 0xc2, mistyped);
        Installed third = installed(3, "c", 0xc1, right);

        assertThat(new Roster(List.of(second, third, bare)).missing()).isEmpty();
        assertThat(new Roster(List.of(third, second, bare)).missing()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, b", "2, ''"})
    void aNameInTheInitialClusterWithoutAHostOfItsOwnIsReported(int hostOfB, String reported) {
        NodeSettings initial = NodeSettings.NONE.with(
                Setting.INITIAL_CLUSTER, "a=%s,b=%s,c=%s".formatted(url(1), url(hostOfB), url(3)));
        List<Member> listed = listed("a", "b", "c");
        List<Installed> found =
                List.of(installed(1, "a", 0xc1, listed, initial), installed(3, "c", 0xc1, listed, initial));

        assertThat(String.join(
                        ",",
                        new Roster(found.stream().map(RosterTest::withoutData).toList()).withoutHost()))
                .isEqualTo(reported);
        assertThat(new Roster(found).withoutHost()).isEmpty();
    }

    private static Installed withoutData(Installed etcd) {
        return new Installed(etcd.reached(), etcd.member(), etcd.version(), Optional.empty(), etcd.addresses());
    }

    @Test
    void theHostOfTheOriginalIsVisitedAlthoughACopyHasItsIdAndHasRenamedItsEntry() {
        var entry = new Member(1, "b", List.of(url(1)), List.of("http://10.0.0.2:2379"), false);
        Installed copy = installed(2, "b", 0xc1, List.of(entry, new Member(2, "", List.of(url(2)), List.of(), false)));
        var data = new StoredIdentity(1, 0xc1, copy.data().orElseThrow().database());
        var found = new Installed(copy.reached(), copy.member(), copy.version(), Optional.of(data), copy.addresses());

        assertThat(new Roster(List.of(found)).hints()).containsOnly("10.0.0.1");
        assertThat(new Roster(List.of(found)).missing()).containsExactly(NodeSpec.of("a", "10.0.0.1"));
    }

    @Test
    void theHostOfACopyIsVisitedIfItHasAnnouncedItselfUnderTheIdOfTheOriginal() {
        List<Member> listed = List.of(
                new Member(1, "c", List.of(url(1)), List.of("http://10.0.0.3:2379"), false),
                new Member(2, "b", List.of(url(2)), List.of("http://10.0.0.200:2379"), false));

        assertThat(new Roster(List.of(installed(1, "a", 0xc1, listed), installed(2, "b", 0xc1, listed))).hints())
                .containsOnly("10.0.0.3");
    }

    @Test
    void anAddressAtWhichEtcdCannotListenIsCorrectedAlthoughAllMembersHaveIt() throws Exception {
        List<Roster.Row> rows = List.of(
                port(FoundPort.Kind.PEERS, 1, url(3), url(1)).row(),
                port(FoundPort.Kind.PEERS, 2, url(3), url(2)).row());

        assertThat(new Corrections(rows, node -> new FakeHost(node.address()))
                        .of(rows.getFirst())
                        .setting(Setting.LISTEN_PEER_URLS))
                .contains(url(1));
    }

    @Test
    void aHostThatWasOnlyHintedAtBelongsOnceTheListHasIt() {
        Installed other = installed(3, "c", 0xc2, listed("x"));

        assertThat(new Roster(List.of(installed(1, "a", 0xc1, listed("a", "b", "c")))).belongs(other))
                .isTrue();
    }

    @Test
    void theHostOfAnAddedMemberBelongsIfItHasNoDataWhateverItsInitialCluster() {
        List<Member> listed = List.of(listed("a").getFirst(), new Member(2, "", List.of(url(2)), List.of(), false));
        var roster = new Roster(List.of(installed(1, "a", 0xc1, listed)));
        Installed other =
                installed(2, "b", 0xc2, listed, NodeSettings.NONE.with(Setting.INITIAL_CLUSTER, "b=" + url(2)));

        assertThat(roster.belongs(withoutData(other))).isTrue();
        assertThat(roster.belongs(other)).isFalse();
    }

    @Test
    void aMemberThatWaitsForOthersLeadsToThemIfTheClusterHasOnlyEverHadOneMember() {
        Installed alone = installed(1, "a", 0xc1, listed("a"));
        Installed waiting = unformed(installed(2, "b", 0xc2, listed("a", "b", "c")));
        Installed stopped = installed(3, "c", 0xc3, listed("x", "y", "c").subList(2, 3));

        var roster = new Roster(List.of(alone, waiting));
        assertThat(roster.belongs(stopped)).isTrue();
        assertThat(roster.awaited()).containsExactly(NodeSpec.of("c", "10.0.0.3"));

        // Here the third host may have been retired.
        var shrunk = new Roster(List.of(listing(alone, listed("a").getFirst()), waiting));
        assertThat(shrunk.belongs(stopped)).isFalse();
        assertThat(shrunk.awaited()).isEmpty();
    }

    private static Installed unformed(Installed etcd) {
        List<Member> listed = etcd.listed().stream()
                .map(entry -> new Member(entry.id(), entry.name(), entry.peerUrls(), List.of(), false))
                .toList();
        StoredIdentity before = etcd.data().orElseThrow();
        StoredCluster stored = before.database().orElseThrow().cluster().withMembers(listed);
        var data = new StoredIdentity(
                before.memberId(), before.clusterId(), Optional.of(new MemberDatabase(1, Optional.empty(), 1, stored)));
        return new Installed(etcd.reached(), etcd.member(), etcd.version(), Optional.of(data), etcd.addresses());
    }

    @Test
    void aNameThatNoClusterFileCanHaveIsReplaced() {
        assertThat(new Roster(List.of(installed(1, "a", 0xc1, listed("a", "", "c", "my node")))).missing())
                .extracting(NodeSpec::name)
                .containsExactly("b", "c", "member-4");
    }

    @Test
    void aMemberThatRunsAloneHidesNoOtherMember() {
        Installed alone =
                installed(1, "default", 0xc2, List.of(new Member(9, "default", List.of(url(1)), List.of(), false)));
        var found = new Roster(List.of(alone, installed(2, "b", 0xc1, listed("a", "b", "c"))));

        assertThat(found.rows()).extracting(row -> row.etcd().name()).containsExactly("b");
        assertThat(found.missing()).extracting(NodeSpec::name).containsExactly("a", "c");
    }

    @Test
    void eachMemberThatTheFileLacksIsReportedWithTheReason() {
        var members = new ListedMembers(
                List.of(
                        listed("a").getFirst(),
                        new Member(2, "", List.of("http://localhost:111111"), List.of(), false),
                        new Member(3, "", List.of(url(3)), List.of(), true)),
                List.of());

        assertThat(members.remarks(ClusterSpec.of("prod", Adopter.nodes(members.usable(), Map.of()))))
                .satisfiesExactly(
                        remark -> assertThat(remark)
                                .contains("member 2", "peer URL is invalid", "counts towards the quorum"),
                        remark -> assertThat(remark).contains("member 3", "never started", "learner"));
    }

    @Test
    void anAddedMemberWithoutARowIsNamedAfterItsHost() {
        List<Member> listed = new ArrayList<>(listed("a", "b"));
        Stream.of(3, 7).forEach(id -> listed.add(new Member(id, "", List.of(url(id)), List.of(), false)));

        assertThat(new Roster(List.of(installed(1, "a", 0xc1, listed))).awaited())
                .containsExactly(NodeSpec.of("c", "10.0.0.3"), NodeSpec.of("member-7", "10.0.0.7"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:2380, http://10.0.0.1:2380, listen-peer-urls",
        "http://10.0.0.2:2380, http://10.0.0.1:2380, listen-peer-urls",
        "https://10.0.0.1:2380, http://10.0.0.1:2380, listen-peer-urls",
        "http://10.0.0.1:2380, http://10.0.0.2:2380, initial-advertise-peer-urls"
    })
    void aPeerUrlThatContradictsTheOtherSourcesIsCorrected(String listen, String advertise, String wrong) {
        FoundPort port = port(FoundPort.Kind.PEERS, 1, listen, advertise);
        FoundPort model = port(FoundPort.Kind.PEERS, 2, url(2), url(2));

        assertThat(model.works(List.of(port))).isTrue();
        assertThat(port.works(List.of(model))).isFalse();
        assertThat(port.corrections(List.of(model), Optional.of(model), Optional.empty()))
                .containsExactly(Map.entry(Setting.ofFlag(wrong).orElseThrow(), url(1)));
    }

    @Test
    void aClientPortIsOpenedToOtherHostsOnlyIfAnotherMemberHasItOpen() {
        FoundPort port = port(FoundPort.Kind.CLIENTS, 1, "http://127.0.0.1:2379", "http://10.0.0.1:2379");
        FoundPort open = port(FoundPort.Kind.CLIENTS, 2, "http://10.0.0.2:2379", "http://10.0.0.2:2379");

        assertThat(port.corrections(List.of(), Optional.empty(), Optional.empty()))
                .isEmpty();
        assertThat(port.corrections(List.of(open), Optional.of(open), Optional.empty()))
                .containsOnlyKeys(Setting.LISTEN_CLIENT_URLS);
    }

    @Test
    void theOnlyMemberThatIsClosedToClientsGetsItsAddress() {
        FoundPort closed = both(1, url(1), "http://127.0.0.1:2379");
        FoundPort open = both(2, url(2), "http://10.0.0.2:2379");

        assertThat(closed.works(List.of(both(2, url(2), "http://127.0.0.1:2379"))))
                .isTrue();
        assertThat(closed.works(List.of(open))).isFalse();
        assertThat(closed.corrections(List.of(open), Optional.of(open), Optional.empty()))
                .containsEntry(Setting.ADVERTISE_CLIENT_URLS, "http://10.0.0.1:2379");
    }

    @ParameterizedTest
    @CsvSource({"2379, false", "4001, true"})
    void theClientPortOfAnotherMemberIsNoProxy(int advertised, boolean proxy) {
        FoundPort port = port(FoundPort.Kind.CLIENTS, 1, "http://127.0.0.1:2379", "http://10.0.0.2:" + advertised);

        assertThat(port.mayBeForwarded(List.of(both(2, url(2), "http://10.0.0.2:2379"))))
                .isEqualTo(proxy);
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.1:2379, https://10.0.0.1:2379, false",
        "http://0.0.0.0:2379, https://10.0.0.1:2379, false",
        "http://127.0.0.1:2379, https://10.0.0.1:2379, true",
        "http://0.0.0.0:2379, https://10.0.0.99:2379, true",
        "http://10.0.0.1:2378, https://10.0.0.1:2379, true"
    })
    void noProxyCanEndTlsAtThePortThatEtcdItselfOpens(String listen, String advertise, boolean proxy) {
        assertThat(port(FoundPort.Kind.CLIENTS, 1, listen, advertise).mayBeForwarded(List.of()))
                .isEqualTo(proxy);
    }

    @ParameterizedTest
    @CsvSource({"No route to host, 10.0.0.1", "Connection refused, 10.0.0.99", "'', 10.0.0.99"})
    void aForeignAddressIsReplacedOnlyIfNothingHasIt(String error, String advertised) throws Exception {
        Roster.Row row = port(FoundPort.Kind.CLIENTS, 1, "http://10.0.0.1:2379", "http://10.0.0.99:2379")
                .row();
        var corrections = new Corrections(
                List.of(row, both(2, url(2), "http://10.0.0.2:2379").row()),
                node -> new FakeHost(node.address()).answeringBeginning("env", error));

        assertThat(corrections.of(row).setting(Setting.ADVERTISE_CLIENT_URLS))
                .contains("http://" + advertised + ":2379");
    }

    @ParameterizedTest
    @CsvSource({
        "1, No route to host, 10.0.0.1",
        "1, Connection refused, 10.0.0.99",
        "1, '', 10.0.0.99",
        "3, No route to host, 10.0.0.99"
    })
    void anOnlyMemberTestsItsForeignAddressItself(int members, String error, String advertised) throws Exception {
        List<Member> listed = listed("a", "b", "c").subList(0, members);
        NodeSettings urls = NodeSettings.NONE
                .with(Setting.LISTEN_CLIENT_URLS, "http://10.0.0.1:2379")
                .with(Setting.ADVERTISE_CLIENT_URLS, "http://10.0.0.99:2379");
        var row = new Roster.Row(installed(1, "a", 0xc1, listed, urls), Optional.of(listed.getFirst()));
        var corrections =
                new Corrections(List.of(row), node -> new FakeHost(node.address()).answeringBeginning("env", error));

        assertThat(corrections.of(row).setting(Setting.ADVERTISE_CLIENT_URLS))
                .contains("http://" + advertised + ":2379");
    }

    /** In the initial cluster, a is at the first host. */
    @ParameterizedTest
    @CsvSource({"1, a, existing, true", "1, a, new, false", "4, a, existing, false", "4, staging, existing, false"})
    void aLoneMemberIsAJoinerOnlyIfItsInitialClusterIsItsOwn(int number, String name, String state, boolean joins) {
        Member own = new Member(9, name, List.of(url(number)), List.of(), false);
        NodeSettings settings = NodeSettings.NONE.with(Setting.INITIAL_CLUSTER_STATE, state);

        assertThat(new Roster(List.of(installed(number, name, 0xc2, List.of(own), settings))).isJoinerWithOtherData())
                .isEqualTo(joins);
    }

    @Test
    void aRemovedMemberWithTheNameOfTheLastOneIsNoSecondCluster() throws Exception {
        Installed last = installed(1, "a", 0xc1, listed("a", "b"));
        Member entry = last.listed().getFirst();
        Member earlier = new Member(entry.id(), "a", entry.peerUrls(), List.of("http://127.0.0.1:2379"), false);
        List<Installed> both =
                List.of(listing(last, entry), listing(installed(2, "a", 0xc1, listed("a", "b")), earlier));

        assertThat(DistinctMachines.of(
                        both, node -> new FakeHost(node.address()).answeringBeginning("cat", node.address())))
                .hasSize(2);
    }

    /** After the removal of another member. */
    private static Installed listing(Installed etcd, Member only) {
        var stored =
                new StoredCluster(Optional.empty(), 9, 2, List.of(only), false, List.of(), Map.of(), List.of(), 1, 1);
        var data = new StoredIdentity(
                etcd.data().orElseThrow().memberId(),
                0xc1,
                Optional.of(new MemberDatabase(9, Optional.empty(), 20_000, stored)));
        return new Installed(etcd.reached(), etcd.member(), etcd.version(), Optional.of(data), etcd.addresses());
    }

    /** The client port of a member whose peer port is at {@code peers}. */
    private static FoundPort both(int number, String peers, String clients) {
        List<Member> listed = listed("a", "b", "c");
        NodeSettings urls = NodeSettings.NONE
                .with(Setting.LISTEN_PEER_URLS, peers)
                .with(Setting.INITIAL_ADVERTISE_PEER_URLS, peers)
                .with(Setting.LISTEN_CLIENT_URLS, clients)
                .with(Setting.ADVERTISE_CLIENT_URLS, clients);
        Member entry = listed.get(number - 1);
        return new FoundPort(
                FoundPort.Kind.CLIENTS,
                new Roster.Row(installed(number, entry.name(), 0xc1, listed, urls), Optional.of(entry)));
    }

    @Test
    void oneMachineMayBeNamedTwiceButTwoClustersMayNotShareAName() throws Exception {
        Installed first = installed(1, "a", 0xc1, listed("a"));
        List<Installed> both = List.of(first, installed(2, "a", 0xc2, listed("b", "a")));

        assertThat(DistinctMachines.of(both, node -> new FakeHost(node.address()).answeringBeginning("cat", "1")))
                .containsExactly(first);
        assertThatThrownBy(() -> DistinctMachines.of(
                        both, node -> new FakeHost(node.address()).answeringBeginning("cat", node.address())))
                .hasMessageContaining("may be separate clusters");
    }

    private static FoundPort port(FoundPort.Kind kind, int number, String listen, String advertise) {
        List<Member> listed = listed("a", "b", "c");
        Member entry = listed.get(number - 1);
        boolean peers = kind == FoundPort.Kind.PEERS;
        NodeSettings urls = NodeSettings.NONE
                .with(peers ? Setting.LISTEN_PEER_URLS : Setting.LISTEN_CLIENT_URLS, listen)
                .with(peers ? Setting.INITIAL_ADVERTISE_PEER_URLS : Setting.ADVERTISE_CLIENT_URLS, advertise);
        return new FoundPort(
                kind, new Roster.Row(installed(number, entry.name(), 0xc1, listed, urls), Optional.of(entry)));
    }

    private static String url(int number) {
        return "http://10.0.0." + number + ":2380";
    }

    private static List<Member> listed(String... names) {
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= names.length; id++) {
            members.add(
                    new Member(id, names[id - 1], List.of(url(id)), List.of(url(id).replace("2380", "2379")), false));
        }
        return members;
    }

    private static Installed installed(int number, String name, long cluster, List<Member> listed) {
        return installed(number, name, cluster, listed, NodeSettings.NONE);
    }

    private static Installed installed(int number, String name, long cluster, List<Member> listed, NodeSettings urls) {
        NodeSpec node = NodeSpec.of(name, "10.0.0." + number);
        NodeSettings settings = urls.with(Setting.NAME, name)
                .with(
                        Setting.INITIAL_CLUSTER,
                        urls.get(Setting.INITIAL_CLUSTER).orElse("a=%s,b=%s,c=%s".formatted(url(1), url(2), url(3))));
        var member = new FoundMember(
                node,
                new FoundUnit("etcd", Path.of("/etcd.service"), ""),
                new FoundSettings(
                        ConfigurationForm.YAML_FILE, settings, Map.of(), List.of(), Set.of(), Optional.empty()),
                Map.of(),
                null);
        var database = new MemberDatabase(
                9,
                Optional.empty(),
                20_000,
                new StoredCluster(Optional.empty(), 9, 2, listed, false, List.of(), Map.of(), List.of(), 0, 0));
        return new Installed(
                node,
                member,
                new EtcdVersion(3, 5, 30),
                Optional.of(new StoredIdentity(
                        listed.get(Math.min(number, listed.size()) - 1).id(), cluster, Optional.of(database))),
                new HostAddresses(Set.of(InetAddress.ofLiteral(node.address())), false));
    }
}
