package dev.quorate.change.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.testing.FakeHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContainerProblemsTest {
    private static List<HostFact> of(String state) throws InterruptedException {
        return ContainerProblems.of(
                new FakeHost("host").answeringBeginning("sh -c", state),
                new ContainerName("docker", "etcd", Optional.empty()));
    }

    @Test
    void aHigherMemoryLimitIsAdvisedOnlyIfAnotherStartHasNotHelped() throws Exception {
        HostFact once =
                of("code=137\nkilled=true\nrestarts=0\nlimit=64000000\nerror=").getFirst();
        HostFact again =
                of("code=137\nkilled=true\nrestarts=4\nlimit=64000000\nerror=").getFirst();

        assertThat(once.what()).contains("OOMKilled", "64 MB");
        assertThat(once.remedy()).isEmpty();
        assertThat(again.what()).contains("restarted 4 times");
        assertThat(again.remedy()).startsWith("raise the memory limit");
    }

    @Test
    void quotesTheEngineIfItCouldNotStartTheContainer() throws Exception {
        assertThat(of("code=128\nkilled=false\nrestarts=0\nlimit=0\nerror=port is already allocated"))
                .extracting(HostFact::what)
                .containsExactly("docker could not start its container: port is already allocated");
    }

    @Test
    void saysNothingOfAContainerThatWasStoppedOrDoesNotExist() throws Exception {
        assertThat(of("code=143\nkilled=false\nrestarts=0\nlimit=0\nerror=")).isEmpty();
        assertThat(of("")).isEmpty();
    }
}
