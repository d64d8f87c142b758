package dev.quorate.adapter.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.FakeHost;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class InspectedServicesTest {

    private static final String COMPLAINT = "Failed to send signal SIGKILL to auxiliary processes: Input/output error";

    private final FakeHost host = new FakeHost("etcd1").withService("etcd", ServiceStatus.State.RUNNING);

    @Test
    void aRequestThatHadItsEffectSucceedsWhateverTheToolSays() throws Exception {
        Services services = complaining(true);

        services.pause("etcd");
        services.resume("etcd");
        services.kill("etcd");
        services.stop("etcd");

        assertThat(host.changes()).containsExactly("pause etcd", "resume etcd", "kill etcd", "stop etcd");
    }

    @Test
    void aProcessThatStillRunsIsReportedWithTheErrorOfTheTool() {
        Services services = complaining(false);

        assertThatThrownBy(() -> services.kill("etcd")).hasMessage(COMPLAINT);
        assertThatThrownBy(() -> services.stop("etcd")).hasMessage(COMPLAINT);
        assertThatThrownBy(() -> services.pause("etcd")).hasMessage(COMPLAINT);
    }

    @Test
    void aServiceThatWillBeStartedAgainHasNotBeenStopped() {
        host.withPendingRestart("etcd");

        assertThatThrownBy(() -> complaining(false).stop("etcd")).hasMessage(COMPLAINT);
    }

    /** Services that report an error for every request, after its effect or without one. */
    private Services complaining(boolean effective) {
        Services tool = (Services) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Services.class}, (_, method, arguments) -> {
                    if (method.getName().equals("status")) {
                        return method.invoke(host.services(), arguments);
                    }
                    if (effective) {
                        method.invoke(host.services(), arguments);
                    }
                    throw OperatorException.of(ExitCode.ERROR, COMPLAINT);
                });
        return new InspectedServices(tool, _ -> {});
    }
}
