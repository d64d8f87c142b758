package dev.quorate.console.background;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.FairStopwatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Keeps clients between commands. A client serves only commands with the same settings and the same content of its certificate
 * files. Parallel commands share it, because a TLS handshake costs more than a command.
 */
final class ClientPool {

    /** etcd checks a certificate, and a client resolves a name, only for a new connection. */
    private static final Duration MAX_USE_TIME = Duration.ofSeconds(30);

    /** A member that has hung since the last line would leave a write in doubt, where a new client would choose another. */
    private static final Duration CHECK_TIMEOUT = Duration.ofMillis(250);

    private static final int MAX_KEPT = 32;

    private final EtcdClientFactory clients;
    private final Map<Key, Entry> kept = new HashMap<>();

    /** @param contents of the certificate and key files */
    private record Key(EtcdSettings settings, List<Bytes> contents) {
        /** Empty if a file cannot be read, which the client reports. */
        static Optional<Key> of(EtcdSettings settings) {
            return settings.tls().contents().map(contents -> new Key(settings, contents));
        }
    }

    /** A client and the commands that use it. It is closed when it is neither kept nor used. The pool guards its fields. */
    private static final class Entry {
        final EtcdClient client;
        final long created = System.nanoTime();
        int users;

        /** Until a command has finished, the client is as good as a new one, and may still be connecting. */
        boolean isNew = true;

        Entry(EtcdClient client) {
            this.client = client;
        }

        boolean isOld() {
            return System.nanoTime() - created > MAX_USE_TIME.toNanos();
        }
    }

    ClientPool(EtcdClientFactory clients) {
        this.clients = clients;
    }

    static List<Path> files(EtcdSettings settings) {
        EtcdSettings.Tls tls = settings.tls();
        return Stream.of(tls.caCertificate(), tls.certificate(), tls.key())
                .flatMap(Optional::stream)
                .toList();
    }

    /** The clients of one command. */
    final class Loan implements EtcdClientFactory {

        private final Path directory;
        private final List<Entry> lent = new ArrayList<>();

        /** @param directory the working directory of the command */
        Loan(Path directory) {
            this.directory = directory;
        }

        @Override
        public EtcdClient connect(EtcdSettings given) {
            EtcdSettings settings = located(given);
            Optional<Key> key = Key.of(settings);
            Entry entry = acquire(key, settings);
            if (!isNew(entry) && !responds(entry.client)) {
                release(entry, false);
                entry = acquire(key, settings);
            }
            synchronized (this) {
                lent.add(entry);
            }
            return CachedClients.unclosable(entry.client);
        }

        private EtcdSettings located(EtcdSettings settings) {
            EtcdSettings.Tls tls = settings.tls();
            return settings.withTls(new EtcdSettings.Tls(
                    tls.caCertificate().map(directory::resolve),
                    tls.certificate().map(directory::resolve),
                    tls.key().map(directory::resolve),
                    tls.skipVerify(),
                    tls.asked()));
        }

        /** @param succeeded whether the command did; otherwise no later command gets its clients, with whatever they have learned */
        synchronized void end(boolean succeeded) {
            lent.forEach(entry -> release(entry, succeeded && !entry.client.lacksToken()));
            lent.clear();
        }
    }

    private synchronized Entry acquire(Optional<Key> key, EtcdSettings settings) {
        closeOld();
        Entry entry = key.map(kept::get).orElseGet(() -> new Entry(clients.connect(settings)));
        if (key.isPresent() && kept.size() < MAX_KEPT) {
            kept.put(key.get(), entry);
        }
        entry.users++;
        return entry;
    }

    synchronized boolean hasClientOf(EtcdSettings settings) {
        return kept.keySet().stream().anyMatch(key -> key.settings().endpoints().equals(settings.endpoints()));
    }

    private synchronized boolean isNew(Entry entry) {
        return entry.isNew;
    }

    private synchronized void release(Entry entry, boolean reusable) {
        entry.users--;
        entry.isNew = false;
        if (!reusable) {
            kept.values().remove(entry);
        }
        if (entry.users == 0 && !kept.containsValue(entry)) {
            entry.client.close();
        }
    }

    /** Time in which this process waits for a CPU does not count, or a busy machine would replace all connections. */
    private static boolean responds(EtcdClient client) {
        var check = new FutureTask<>(() -> client.membership().list(false));
        Daemons.start("check connection", check);
        try {
            if (!finishes(check, CHECK_TIMEOUT.dividedBy(2))) {
                FairStopwatch watch = FairStopwatch.start();
                while (!finishes(check, CHECK_TIMEOUT.dividedBy(2))) {
                    if (watch.elapsed().compareTo(CHECK_TIMEOUT) >= 0) {
                        return false;
                    }
                }
            }
            return true;
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean finishes(Future<?> check, Duration timeout) throws ExecutionException, InterruptedException {
        try {
            check.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Gives up the clients that are too old to be used again. */
    synchronized void closeOld() {
        List<Entry> old = kept.values().stream().filter(Entry::isOld).toList();
        kept.values().removeAll(old);
        old.stream().filter(entry -> entry.users == 0).forEach(entry -> entry.client.close());
    }
}
