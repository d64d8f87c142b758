package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class NameLookupTest {
    private final FakeHost host = new FakeHost("etcd1");

    @Test
    void givesAMemberTheAddressThatItsNameHasOnTheHost() throws Exception {
        host.answering(
                "getent ahosts -- etcd2.invalid", "10.0.0.2        STREAM etcd2.invalid\n10.0.0.2        DGRAM\n");

        assertThat(new NameLookup(host).resolved(NodeSpec.of("etcd2", "etcd2.invalid")))
                .isEqualTo(NodeSpec.of("etcd2", "10.0.0.2").withNames(List.of("etcd2.invalid")));
    }

    @Test
    void aNameThatOnlySshKnowsStaysTheHostOfAMember() throws Exception {
        FakeHost own =
                new FakeHost("etcd2").answering("getent ahosts -- etcd2.invalid", "127.0.1.1 STREAM etcd2.invalid\n");
        host.answering("getent ahosts -- etcd2.invalid", "10.0.0.2 STREAM etcd2.invalid\n");

        NodeSpec member = NameLookup.reachable(NodeSpec.of("etcd2", "etcd2.invalid"), List.of(own, host));

        assertThat(List.of(member.address(), member.sshHost())).containsExactly("10.0.0.2", "etcd2.invalid");
    }

    @Test
    void keepsAnAddressAndANameThatLeadsToLoopback() throws Exception {
        host.answering("getent ahosts -- etcd2.invalid", "127.0.1.1 STREAM etcd2.invalid\n");

        for (String address : List.of("10.0.0.2", "fd00::2", "etcd2.invalid")) {
            assertThat(new NameLookup(host).resolved(NodeSpec.of("etcd2", address)))
                    .isEqualTo(NodeSpec.of("etcd2", address));
        }
    }

    @Test
    void aLookupThatFailsIsNotANameThatDoesNotResolve() {
        host.answering("getent ahosts -- etcd2.invalid", 127, "", "getent: not found");

        assertThatThrownBy(() -> new NameLookup(host).resolved(NodeSpec.of("etcd2", "etcd2.invalid")))
                .hasMessageContaining("getent: not found");
    }
}
