package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.Waits;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each attempt with a wrong password counts towards locking the account. */
@Timeout(20)
class SudoPasswordTest {

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void aWrongPasswordIsTriedOnOneHostAlthoughAllAskAtOnce() throws Exception {
        var password = new SudoPassword("wrong".toCharArray());
        var second = new FutureTask<>(() -> password.offer("etcd2", _ -> reject("etcd2")));

        assertThatThrownBy(() -> password.offer("etcd1", _ -> {
                    Thread other = Thread.ofPlatform().start(second);
                    Waits.await("the second host").until(() -> other.getState() != Thread.State.RUNNABLE);
                    return reject("etcd1");
                }))
                .hasMessage("sudo for etcd1 rejected the password");

        assertThatThrownBy(second::get).hasRootCauseMessage("sudo for etcd1 rejected the password");
        assertThat(events).containsExactly("tried on etcd1");
    }

    /** At its second prompt, sudo would count the end of its input as another attempt. */
    @Test
    void aSudoThatAsksAgainIsKilledBeforeItsInputEnds() {
        var prompt = new SudoPrompt(new AskingTwice(), () -> {});

        assertThatThrownBy(() -> prompt.start("sudo", "etcd1", "wrong".toCharArray()))
                .isInstanceOf(SudoPassword.RejectedException.class);

        assertThat(events).containsSubsequence("start sudo", "start kill -9 42", "close sudo");
    }

    private HostProcess reject(String host) throws SudoPassword.RejectedException {
        events.add("tried on " + host);
        throw new SudoPassword.RejectedException(host, "Sorry, try again.");
    }

    private final class AskingTwice implements Transport {

        @Override
        public String host() {
            return "etcd1";
        }

        @Override
        public String description() {
            return host();
        }

        @Override
        public boolean alive() {
            return true;
        }

        @Override
        public HostProcess start(String line, Runnable makeRoom) {
            events.add("start " + line);
            String printed = line.equals("sudo") ? "<quorate-asks-42>Sorry, try again.<quorate-asks-42>" : "";
            return new Printing(
                    OutputStream.nullOutputStream(),
                    InputStream.nullInputStream(),
                    new ByteArrayInputStream(printed.getBytes(StandardCharsets.UTF_8)),
                    () -> events.add("close " + line));
        }

        @Override
        public void close() {}
    }

    private record Printing(OutputStream input, InputStream output, InputStream errors, Runnable closing)
            implements HostProcess {

        @Override
        public int status(Duration timeout) {
            return 0;
        }

        @Override
        public void close() {
            closing.run();
        }
    }
}
