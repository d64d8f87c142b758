package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Pending;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import net.schmizz.sshj.connection.channel.OpenFailException;

/**
 * Carries TCP connections inside sessions, for a host whose sshd does not forward ports.
 *
 * <p>Each takes a session for as long as it is open, and sshd may allow only one or two. So that commands are not starved, relays get SSH
 * connections of their own. They share that of the commands only if another login would need the operator.
 */
final class PortRelays implements AutoCloseable {

    private static final ShellScript RELAY = ShellScript.file("relay-port", "relay a connection");
    private static final int MAX_ANSWER_LENGTH = 200;
    private static final int MAX_RELAYS = 8;

    private final Pending.Work<Optional<Runner>> anotherLogin;
    private final Map<Runner, AtomicInteger> relays = new ConcurrentHashMap<>();
    private volatile int perConnection = MAX_RELAYS;
    private boolean shares;

    /** @param anotherLogin empty if it needs the operator */
    PortRelays(Pending.Work<Optional<Runner>> anotherLogin) {
        this.anotherLogin = anotherLogin;
    }

    ForwardedConnection open(Runner ofCommands, String address, int port) throws IOException, InterruptedException {
        while (true) {
            Map.Entry<Runner, AtomicInteger> own = reserve().orElse(null);
            if (own == null) {
                return start(ofCommands, address, port, () -> {});
            }
            try {
                return start(own.getKey(), address, port, own.getValue()::decrementAndGet);
            } catch (OpenFailException e) {
                if (perConnection == 1) {
                    throw e;
                }
                perConnection = Math.clamp(own.getValue().get(), 1, Math.max(1, perConnection - 1));
            }
        }
    }

    private synchronized Optional<Map.Entry<Runner, AtomicInteger>> reserve() throws InterruptedException {
        for (Map.Entry<Runner, AtomicInteger> each : Map.copyOf(relays).entrySet()) {
            if (!each.getKey().connection().alive()) {
                relays.remove(each.getKey());
                each.getKey().close();
            } else if (each.getValue().get() < perConnection) {
                each.getValue().incrementAndGet();
                return Optional.of(each);
            }
        }
        Optional<Runner> fresh = shares ? Optional.empty() : anotherLogin.run();
        shares = fresh.isEmpty();
        return fresh.map(runner -> Map.entry(runner, relays.computeIfAbsent(runner, _ -> new AtomicInteger(1))));
    }

    /** @param onEnd runs once, when the relay is closed or has failed to start */
    static ForwardedConnection start(Runner runner, String address, int port, Runnable onEnd)
            throws IOException, InterruptedException {
        HostProcess process;
        try {
            process = runner.open(RELAY.reads(address, port));
        } catch (IOException e) {
            onEnd.run();
            throw e;
        }
        var closed = new AtomicBoolean();
        var relay = new ForwardedConnection(process.output(), process.input(), () -> {
            if (!closed.getAndSet(true)) {
                process.close();
                onEnd.run();
            }
        });
        try {
            requireOpen(relay.input());
            return relay;
        } catch (IOException e) {
            relay.close();
            throw e;
        }
    }

    private static void requireOpen(InputStream output) throws IOException {
        StringBuilder answer = new StringBuilder();
        for (int next = output.read();
                next >= ' ' && next <= '~' && answer.length() < MAX_ANSWER_LENGTH;
                next = output.read()) {
            answer.append((char) next);
        }
        switch (answer.toString()) {
            case "open" -> {}
            case "refused" -> throw new ConnectException("Connection refused");
            case "" -> throw new IOException("the relay on the host exited");
            default -> throw new IOException(answer.toString());
        }
    }

    @Override
    public void close() {
        relays.keySet().forEach(Runner::close);
    }
}
