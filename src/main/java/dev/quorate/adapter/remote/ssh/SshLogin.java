package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A login to one server, with that to the jump host before it. It is closed when its last holder has let it go. */
final class SshLogin implements AutoCloseable {

    /** One below OpenSSH's default of MaxSessions. */
    private static final int MAX_SESSIONS = 9;

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSING = Duration.ofSeconds(1);
    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(50);

    private final SshLink link;
    private final Optional<SshLogin> jump;
    private final PortRelay relay = new PortRelay();
    private final AtomicInteger holders = new AtomicInteger(1);
    private final Semaphore places = new Semaphore(MAX_SESSIONS);

    /** For each user of this login, what closes one of its idle shells. */
    private final Map<Transport, Runnable> users = new ConcurrentHashMap<>();

    private volatile boolean allowsSessions;

    SshLogin(SshLink link, Optional<SshLogin> jump) {
        this.link = link;
        this.jump = jump.map(SshLogin::hold);
    }

    /** Adds a holder, who must close it too. */
    SshLogin hold() {
        holders.incrementAndGet();
        return this;
    }

    SshLink link() {
        return link;
    }

    PortRelay relay() {
        return relay;
    }

    /** If the server refuses the session, waits for one of ours to end. */
    HostProcess start(Transport user, String script, Runnable makeRoom) throws IOException, InterruptedException {
        users.put(user, makeRoom);
        long begun = System.nanoTime();
        while (true) {
            try {
                HostProcess process = startOnce(script);
                allowsSessions = true;
                return process;
            } catch (SessionRefusedException e) {
                if (!allowsSessions || System.nanoTime() - begun > SESSION_TIMEOUT.toNanos()) {
                    throw e;
                }
            }
        }
    }

    private HostProcess startOnce(String script) throws IOException, InterruptedException {
        Runnable askAll = () -> users.values().forEach(Runnable::run);
        while (!places.tryAcquire(BETWEEN_REQUESTS.toMillis(), TimeUnit.MILLISECONDS)) {
            if (users.size() > 1) { // the shells of one user never take all places
                askAll.run();
            }
        }
        return link.start(script, askAll, places::release);
    }

    void leave(Transport user) {
        users.remove(user);
        close();
    }

    boolean alive() {
        return link.alive() && jump.map(SshLogin::alive).orElse(true);
    }

    /** Waits only briefly for servers that no longer respond. */
    @Override
    public void close() {
        if (holders.decrementAndGet() != 0) {
            return;
        }
        Thread closing = Daemons.start("ssh goodbye", () -> {
            link.close();
            jump.ifPresent(SshLogin::close);
        });
        try {
            closing.join(CLOSING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
