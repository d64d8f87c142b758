package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adoption.HostAdopter.Installed;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Member N is at 10.0.0.N. The initial cluster calls the members a, b and c. */
class FoundMembershipTest {

    @Test
    void twoMembersOfOneNameAreBothFound() {
        List<Member> listed = listed("b", "b", "c");
        Installed first = installed(1, "b", 0xc1, listed);
        var both = new FoundMembership(List.of(first, installed(2, "b", 0xc1, listed)));

        assertThat(new FoundMembership(List.of(first)).missing())
                .containsExactly(NodeSpec.of("b", "10.0.0.2"), NodeSpec.of("c", "10.0.0.3"));
        assertThat(both.members()).extracting(Installed::name).containsExactly("a", "b");
        assertThat(both.missing()).extracting(NodeSpec::name).containsExactly("c");
    }

    @Test
    void anEntryThatARestoreMayHaveLeftCountsOnlyIfItsHostConfirmsIt() {
        List<Member> listed = listed("a", "b", "c", "a");
        Installed first = installed(1, "a", 0xc1, listed);

        assertThat(new FoundMembership(List.of(first)).missing())
                .extracting(NodeSpec::name)
                .containsExactly("b", "c");
        assertThat(new FoundMembership(List.of(first, installed(4, "a", 0xc1, listed))).members())
                .extracting(Installed::name)
                .containsExactly("a", "member-4");
    }

    @Test
    void aNameThatNoClusterFileCanHaveIsReplaced() {
        assertThat(new FoundMembership(List.of(installed(1, "a", 0xc1, listed("a", "", "c", "my node")))).missing())
                .extracting(NodeSpec::name)
                .containsExactly("b", "c", "member-4");
    }

    @Test
    void aMemberThatRunsAloneHidesNoOtherMember() {
        Installed alone =
                installed(1, "default", 0xc2, List.of(new Member(9, "default", List.of(url(1)), List.of(), false)));
        var found = new FoundMembership(List.of(alone, installed(2, "b", 0xc1, listed("a", "b", "c"))));

        assertThat(found.members()).extracting(Installed::name).containsExactly("b");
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
        NodeSpec node = NodeSpec.of(name, "10.0.0." + number);
        NodeSettings settings = NodeSettings.NONE
                .with(Setting.NAME, name)
                .with(Setting.INITIAL_CLUSTER, "a=%s,b=%s,c=%s".formatted(url(1), url(2), url(3)));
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
                Optional.of(new StoredIdentity(listed.get(number - 1).id(), cluster, Optional.of(database))));
    }
}
