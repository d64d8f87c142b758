package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.testing.FakeHost;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageNamesTest {

    @ParameterizedTest
    @CsvSource({
        "debian 12, etcd-server etcd-client, etcd-server etcd-client",
        "rocky 9.4, etcd-server etcd-client, etcd",
        "rhel 9.4, company-etcd, company-etcd"
    })
    void onlyTheDefaultNamesFollowTheDistribution(String system, String given, String used) throws Exception {
        FakeHost host = new FakeHost("etcd1").withFacts(new HostFacts("Linux", "x86_64", system, "root"));

        assertThat(PackageNames.on(host, List.of(given.split(" ")))).containsExactly(used.split(" "));
    }
}
