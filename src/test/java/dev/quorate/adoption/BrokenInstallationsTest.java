package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokenInstallationsTest {

    @Test
    void aSpaceInInitialClusterIsNoPartOfAName() {
        assertThat(Adopter.nodes(
                        List.of(new Member(1, " b", List.of("http://10.0.0.2:2380"), List.of(), false)), Map.of()))
                .extracting(NodeSpec::name)
                .containsExactly("b");
    }

    @Test
    void anUnusableNameIsReportedWithItsPlace() {
        assertThatThrownBy(member("${HOSTNAME}", "10.0.0.1")::requireValidName)
                .hasMessageContainingAll("on 10.0.0.1", "${HOSTNAME}");
    }

    @Test
    void aPlaceholderIsNoNameOfTheHost() {
        assertThat(member("a", "{{ip}}").placed().member().names()).isEmpty();
        assertThat(member("a", "a.test").placed().member().names()).containsExactly("a.test");
    }

    private static FoundMember member(String name, String host) {
        NodeSettings settings = NodeSettings.NONE.with(Setting.INITIAL_ADVERTISE_PEER_URLS, "http://" + host + ":2380");
        return new FoundMember(
                NodeSpec.of(name, "10.0.0.1"),
                new FoundUnit("etcd", Path.of("/etcd.service"), ""),
                new FoundSettings(
                        ConfigurationForm.YAML_FILE, settings, Map.of(), List.of(), Set.of(), Optional.empty()),
                Map.of(),
                null);
    }
}
