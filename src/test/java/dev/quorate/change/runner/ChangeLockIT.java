package dev.quorate.change.runner;

import static dev.quorate.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.kernel.plan.Step;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock with its real script, on hosts that are directories of this machine. */
class ChangeLockIT {

    private static final List<String> HOSTS = List.of("etcd1", "etcd2", "etcd3");
    private static final Duration LONG = Duration.ofHours(1);
    private static final Step CHANGE = new KeepRecord(new FakeHost("etcd1"), "change", Path.of("/x"), Optional.empty());

    @TempDir
    private Path root;

    private final List<ChangeLock> taken = new CopyOnWriteArrayList<>();
    private final List<String> notes = new ArrayList<>();

    @BeforeEach
    void boot() throws IOException {
        for (String host : HOSTS) {
            Files.createDirectories(file(host).getParent());
        }
    }

    @AfterEach
    void release() {
        taken.forEach(ChangeLock::close);
    }

    @Test
    void theSecondIsToldWhoHoldsItAndGetsItAfterwards() throws InterruptedException {
        ChangeLock first = take("ann", LockKind.CHANGE);

        assertThatThrownBy(() -> take("bob", LockKind.CHANGE))
                .hasMessage("another console is changing prod: a change of ann");
        assertThatThrownBy(() -> new ChangeLock("prod").requireFree(locks("bob", LockKind.CHANGE, LONG)))
                .hasMessageContaining("a change of ann");
        first.before(CHANGE);
        first.close();

        assertThat(HOSTS).allSatisfy(host -> assertThat(file(host).getParent()).isEmptyDirectory());
        take("bob", LockKind.CHANGE).before(CHANGE);
        assertThat(notes).isEmpty();
    }

    @Test
    void exactlyOneOfConsolesThatStartTogetherGetsIt() throws InterruptedException {
        for (int round = 0; round < 20; round++) {
            List<Boolean> won = new ParallelWork(3).all(List.of("ann", "bob", "eve"), this::gets);

            assertThat(won).containsOnlyOnce(true);
            release();
            taken.clear();
        }
    }

    @Test
    void oneHostInCommonIsEnoughAndTheRefusedLeavesNothing() throws InterruptedException {
        take(locks("ann", LockKind.CHANGE, LONG).subList(2, 3));

        assertThat(gets("bob")).isFalse();

        assertThat(file("etcd1")).doesNotExist();
        assertThat(file("etcd3")).content().contains("ann");
    }

    @Test
    void endsByItselfUnlessItIsRenewed() throws InterruptedException {
        for (HostLock dead : locks("ann", LockKind.CHANGE, Duration.ofSeconds(2))) {
            dead.take();
        }

        await("the end of the lease").pollInterval(Duration.ofMillis(300)).until(() -> gets("bob"));

        assertThat(notes).isEmpty();
    }

    @Test
    void isRenewedBetweenSteps() throws Exception {
        take(locks("ann", LockKind.CHANGE, Duration.ofSeconds(2)));
        long first = end("etcd3");

        await("a later end").until(() -> end("etcd3") > first);
    }

    @Test
    void aConsoleThatWasKilledDoesNotWaitForItsOwnLease() throws InterruptedException {
        for (HostLock dead : locks("ann", LockKind.CHANGE, LONG)) {
            dead.take();
        }

        assertThat(gets("ann")).isTrue();
        assertThat(notes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CHANGE, RECOVERY", "ROLLING, RECOVERY", "ROLLING, RESUMED"})
    void aConsoleThatLostItStopsBeforeItsNextStep(LockKind held, LockKind wanted) throws InterruptedException {
        ChangeLock first = take("ann", held);
        ChangeLock second = take("bob", wanted);

        assertThat(notes).singleElement().asString().startsWith("took over the lock from a change of ann");
        assertThatThrownBy(() -> first.before(CHANGE)).hasMessage("the lock on prod was taken over by a change of bob");
        first.close();
        second.before(CHANGE);
    }

    @Test
    void itStaysLostWhenTheOtherConsoleHasFinished() throws InterruptedException {
        ChangeLock first = take("ann", LockKind.CHANGE);

        take("bob", LockKind.RECOVERY).close();

        assertThatThrownBy(() -> first.before(CHANGE)).hasMessageStartingWith("the lock on prod was lost");
    }

    @ParameterizedTest
    @CsvSource({"RECOVERY, RECOVERY", "RECOVERY, RESUMED", "CHANGE, RESUMED", "ROLLING, ROLLING"})
    void isNotTakenOverOtherwise(LockKind held, LockKind wanted) throws InterruptedException {
        take("ann", held);

        assertThatThrownBy(() -> take("bob", wanted)).hasMessageContaining("a change of ann");
    }

    @Test
    void survivesAHostThatRebootsAndOneThatFails() throws Exception {
        ChangeLock lock = take("ann", LockKind.CHANGE);
        Files.delete(file("etcd1"));
        Files.delete(file("etcd2"));
        Files.createDirectory(file("etcd2"));

        lock.before(CHANGE);

        assertThat(file("etcd1")).content().contains("ann");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "nonsense",
                "99999999999999999999 run console RECOVERY x\n",
                "999999999999 r c RECOVERY x\n"
            })
    void aDamagedFileKeepsNobodyOut(String content) throws Exception {
        Files.writeString(file("etcd1"), content);

        assertThat(gets("ann")).isTrue();
        assertThat(file("etcd1")).content().contains("ann");
    }

    @Test
    void refusesIfNoHostCanBeLockedAndOneIsEnough() throws Exception {
        for (String host : HOSTS) {
            Files.delete(file(host).getParent());
            Files.createFile(file(host).getParent());
        }

        assertThatThrownBy(() -> take("ann", LockKind.CHANGE))
                .hasMessageStartingWith("cannot lock prod against changes from other consoles on any host: ");
        // The lock of a StatefulSet is on its volumes, which may be full.
        take("ann", LockKind.RECOVERY).before(CHANGE);

        Files.delete(file("etcd3").getParent());
        assertThat(gets("ann")).isTrue();
    }

    @Test
    void onlyARecoveryGoesOnWithoutHostsThatAreGone() throws Exception {
        assertThatThrownBy(() -> take(gone(LockKind.CHANGE))).hasMessageStartingWith("cannot lock prod");

        take(gone(LockKind.RECOVERY)).before(CHANGE);

        assertThat(notes).singleElement().asString().startsWith("warning: no host can be locked");
    }

    private static List<HostLock> gone(LockKind kind) {
        Host host = (Host)
                Proxy.newProxyInstance(Host.class.getClassLoader(), new Class<?>[] {Host.class}, (_, call, _) -> {
                    if (call.getName().equals("name")) {
                        return "etcd1";
                    }
                    throw OperatorException.of(ExitCode.BAD_CONNECTION, "no route to etcd1");
                });
        return List.of(
                new HostLock(host, Path.of("/"), "etcd.service", new LockOwner("run", "ann", kind, "ann"), LONG));
    }

    private boolean gets(String console) throws InterruptedException {
        try {
            take(console, LockKind.CHANGE);
            return true;
        } catch (OperatorException e) {
            assertThat(e).hasMessageStartingWith("another console is changing");
            return false;
        }
    }

    private ChangeLock take(String console, LockKind kind) throws InterruptedException {
        return take(locks(console, kind, LONG));
    }

    private ChangeLock take(List<HostLock> hosts) throws InterruptedException {
        ChangeLock lock = new ChangeLock("prod");
        try {
            lock.take(hosts, notes::add);
        } catch (OperatorException e) {
            lock.close();
            throw e;
        }
        taken.add(lock);
        return lock;
    }

    private List<HostLock> locks(String console, LockKind kind, Duration lease) {
        LockOwner claim = new LockOwner(UUID.randomUUID().toString(), console, kind, "a change of " + console);
        return HOSTS.stream()
                .map(name -> new LocalHost(name, root.resolve(name), new Supervisor(Map.of(), Sleeper.real())))
                .map(host -> new HostLock(host, host.root(), "etcd.service", claim, lease))
                .toList();
    }

    private long end(String host) {
        String line = await("a whole line").until(() -> Files.readString(file(host)), text -> text.endsWith("\n"));
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    private Path file(String host) {
        return root.resolve(host).resolve("run/quorate-etcd.service.lock");
    }
}
