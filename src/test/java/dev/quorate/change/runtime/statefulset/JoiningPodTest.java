package dev.quorate.change.runtime.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.statefulset.FakeKubectl;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoiningPodTest {

    private static final String NAME = "etcd-1-quorate-join";
    private static final String RUNNING = "'state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}";
    private static final String READY = "ready to serve client requests";

    @TempDir
    private Path directory;

    private FakeKubectl kubectl;
    private JoiningPod pod;

    /** Each look at the clock finds it ten minutes later, so that every wait ends after a few polls. */
    private static final class Hurry implements Sleeper {
        private long now;

        @Override
        public void sleep(Duration duration) {}

        @Override
        public long nanoTime() {
            now += Duration.ofMinutes(10).toNanos();
            return now;
        }
    }

    @BeforeEach
    void connect() {
        kubectl = new FakeKubectl(directory);
        pod = new JoiningPod(new PodAccess(Templates.SPEC, kubectl.kubectl(), "etcd-1", new Hurry()));
    }

    @Test
    void isDeletedOnceEtcdHasCaughtUp() throws InterruptedException {
        reports("Running", RUNNING, READY);

        pod.start(new byte[0]);
        pod.awaitData();

        assertDeleted();
    }

    @Test
    void isDeletedIfItsImageCannotBePulled() {
        reports("Pending", "'state':{'waiting':{'reason':'ErrImagePull','message':'not found'}}", "");

        assertThatThrownBy(() -> pod.start(new byte[0])).hasMessageContainingAll(NAME, "cannot run", "ErrImagePull");
        assertDeleted();
    }

    @Test
    void isDeletedIfItDoesNotStart() {
        reports("Pending", "'state':{'waiting':{'reason':'ContainerCreating'}}", "");

        assertThatThrownBy(() -> pod.start(new byte[0])).hasMessageContainingAll("did not start", "Pending");
        assertDeleted();
    }

    @Test
    void isDeletedIfEtcdKeepsExiting() {
        reports("Running", "'restartCount':3,'lastState':{'terminated':{'reason':'Error'}}", "panic: no space left");

        assertThatThrownBy(pod::awaitData).hasMessageContainingAll("etcd exited", "no space left");
        assertDeleted();
    }

    @Test
    void isDeletedIfNoDataArrives() {
        reports("Running", RUNNING, "waiting for a leader");

        assertThatThrownBy(pod::awaitData).hasMessageContaining("did not receive");
        assertDeleted();
    }

    @Test
    void hasNotJoinedWhileItsEtcdCanStillWriteTheData() {
        reports("Running", RUNNING, READY);
        kubectl.with("pod-" + NAME + ".stuck", "");

        assertThatThrownBy(pod::awaitData).hasMessageContainingAll(NAME, "did not stop");
    }

    private void reports(String phase, String container, String log) {
        String json = "{'metadata':{'name':'%s'},'status':{'phase':'%s','containerStatuses':[{'name':'etcd',%s}]}}"
                .formatted(NAME, phase, container);
        kubectl.with("pod-" + NAME, json.replace('\'', '"')).with("logs-" + NAME, "2026-01-01T00:00:01Z " + log);
    }

    private void assertDeleted() {
        assertThat(directory.resolve("pod-" + NAME)).doesNotExist();
    }
}
