package dev.quorate.cluster.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberEndpointsTest {

    @ParameterizedTest
    @CsvSource({
        "192.0.2.11, http://localhost:2379, http://0.0.0.0:2379, http://192.0.2.11:2379",
        "192.0.2.11, http://0.0.0.0:2379, http://0.0.0.0:2379, http://192.0.2.11:2379",
        "192.0.2.11, http://localhost:2379, http://127.0.0.1:2379, http://192.0.2.11:2379",
        "127.0.0.2, http://localhost:2379, http://0.0.0.0:2379, http://localhost:2379",
        "192.0.2.11, http://192.0.2.21:2379, http://0.0.0.0:2379, http://192.0.2.21:2379"
    })
    void doesNotTakeThisMachineForAMemberThatAdvertisesLocalhost(
            String address, String advertised, String listening, String expected) {
        NodeSpec member = NodeSpec.of("etcd1", address)
                .withOverrides(MemberOverrides.NONE.withOptions(
                        Map.of(Setting.ADVERTISE_CLIENT_URLS, advertised, Setting.LISTEN_CLIENT_URLS, listening),
                        Set.of()));

        Endpoint endpoint = ClientSettings.endpoints(ClusterSpec.of("prod", List.of(member)))
                .getFirst();

        assertThat(endpoint.authority()).isEqualTo(new Endpoint(expected).authority());
    }
}
