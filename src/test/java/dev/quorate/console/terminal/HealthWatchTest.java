package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.diagnosis.prompt.SeenHealth;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class HealthWatchTest {
    @Test
    void doesNotSayThatNothingAnswersAfterACommandHasSucceeded() throws InterruptedException {
        var settings = new EtcdSettings(
                List.of(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        var sessions = new Sessions(new Session(Optional.of("prod"), settings, Session.Options.DEFAULT));
        var begun = new Semaphore(0);
        var mayEnd = new Semaphore(1);
        var ended = new Semaphore(0);
        HealthSource silent = () -> {
            begun.release();
            mayEnd.acquire();
            return Optional.of(new SeenHealth.Silent());
        };
        try (var watch = new HealthWatch(sessions, silent, ended::release, () -> false)) {
            watch.start();
            ended.acquire();
            assertThat(watch.health()).hasValue(new SeenHealth.Silent());
            watch.refresh();
            begun.acquire(2);

            watch.commandSucceeded();

            assertThat(watch.health()).isEmpty();
            mayEnd.release();
            ended.acquire();
            assertThat(watch.health())
                    .as("the check that began before the command")
                    .isEmpty();
            watch.refresh();
            mayEnd.release();
            ended.acquire();
            assertThat(watch.health()).hasValue(new SeenHealth.Silent());

            watch.forget();
            assertThat(watch.health())
                    .as("the check before a member was stopped")
                    .isEmpty();
        }
    }
}
