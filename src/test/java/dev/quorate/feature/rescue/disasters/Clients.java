package dev.quorate.feature.rescue.disasters;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The applications of a cluster: two writers and two watchers on jetcd, which run from before the faults to the end. */
final class Clients implements AutoCloseable {

    static final String PREFIX = "/app/";
    static final Pattern KEY = Pattern.compile(PREFIX + "\\d{6}");
    static final String VALUE = "value-of-";

    /** How many writes {@link #awaitWrites} waits for. */
    static final int BATCH = 30;

    private static final Duration BUSY = Duration.ofMillis(20);
    private static final Duration CALM = Duration.ofMillis(500);
    static final Duration AFTER_FAILURE = Duration.ofMillis(700);

    /**
     * An acknowledged write.
     *
     * @param stray whether its revision shows that it went to a cluster that lacks earlier writes
     */
    record Write(String key, long revision, Instant begun, Instant acknowledged, boolean stray) {}

    private final Lab lab;
    private final List<Write> writes = new CopyOnWriteArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger keys = new AtomicInteger();
    private final AtomicLong highest = new AtomicLong();
    private volatile Duration interval = BUSY;
    private volatile boolean held;

    Clients(Lab lab) {
        this.lab = lab;
    }

    void start() throws IOException, InterruptedException {
        if (lab.scenario().login() != Scenario.Login.NONE && !lab.site().keepsPassword()) {
            enableAuthentication();
        }
        for (int first : List.of(0, 1)) {
            var watcher = new Watcher(lab, first + 1);
            watchers.add(watcher);
            threads.add(Thread.ofPlatform().daemon().start(watcher));
            threads.add(Thread.ofPlatform().daemon().start(() -> writeAlways(first)));
        }
    }

    void enableAuthentication() throws IOException, InterruptedException {
        ByteSequence root = bytes("root");
        try (var client = new IndependentClient(longTimeoutSettings(lab.anonymous(firstMember())))) {
            client.call(etcd -> etcd.getAuthClient().roleAdd(root));
            for (String user :
                    lab.scenario().login() == Scenario.Login.PASSWORD ? List.of("root") : List.of("root", "client")) {
                client.call(etcd -> etcd.getAuthClient().userAdd(bytes(user), bytes(Lab.PASSWORD)));
                client.call(etcd -> etcd.getAuthClient().userGrantRole(bytes(user), root));
            }
            client.call(etcd -> etcd.getAuthClient().authEnable());
        }
    }

    private String firstMember() {
        return lab.scenario().members().getFirst();
    }

    private static EtcdSettings longTimeoutSettings(EtcdSettings settings) {
        return settings.withTimeouts(new EtcdSettings.Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(30)));
    }

    /** Fills the first file of the log with requests that write nothing. */
    void lengthenLog() throws IOException, InterruptedException {
        ByteSequence key = bytes("filler");
        Op put = Op.put(key, bytes("f".repeat(1_000_000)), PutOption.DEFAULT);
        try (var client = new IndependentClient(longTimeoutSettings(lab.client(firstMember())))) {
            for (int megabytes = 0; megabytes < 65; megabytes++) {
                client.call(etcd -> etcd.getKVClient()
                        .txn()
                        .If(new Cmp(key, Cmp.Op.GREATER, CmpTarget.version(0)))
                        .Then(put)
                        .commit());
            }
        }
    }

    void enlargeDatabase() throws IOException, InterruptedException {
        try (var client = new IndependentClient(longTimeoutSettings(lab.client(firstMember())))) {
            client.enlargeDatabase();
        }
    }

    /** Adds a learner that nobody starts. etcd refuses this until the members have been connected for five seconds. */
    void addLearner() {
        String scheme = lab.scenario().layout().tls() ? "https" : "http";
        URI peer = URI.create("%s://%s:2390".formatted(scheme, lab.site().address(firstMember())));
        try (var client = new IndependentClient(longTimeoutSettings(lab.client(firstMember())))) {
            Waits.await("etcd accepts a learner")
                    .ignoreExceptions()
                    .until(() -> client.call(etcd -> etcd.getClusterClient().addMember(List.of(peer), true))
                            .getMember()
                            .isLearner());
        }
    }

    private void writeAlways(int first) {
        List<String> members = lab.scenario().members();
        try {
            for (int turn = first; ; turn++) {
                String member = members.get(turn % members.size());
                try (var client = new IndependentClient(lab.client(member))) {
                    while (!held && listens(lab, member) && write(client).isPresent()) {
                        Thread.sleep(interval);
                    }
                }
                Thread.sleep(AFTER_FAILURE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Far cheaper than a client that fails. */
    static boolean listens(Lab lab, String member) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(lab.site().address(member), 2379), 1000);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** No key is tried twice, so a key in a file is that of the write that was acknowledged. */
    private Optional<Write> write(IndependentClient client) throws InterruptedException {
        String key = PREFIX + "%06d".formatted(keys.incrementAndGet());
        long before = highest.get();
        Instant begun = Instant.now();
        try {
            long revision = client.put(key, value(key)).getRevision();
            var write = new Write(key, revision, begun, Instant.now(), revision <= before);
            writes.add(write);
            highest.accumulateAndGet(revision, Math::max);
            if (write.stray()) {
                held = true;
                lab.transcript().add("the revision fell from %d to %d with %s".formatted(before, revision, key));
            }
            return Optional.of(write);
        } catch (IOException _) {
            return Optional.empty(); // it may have been written or not
        }
    }

    private static String value(String key) {
        return VALUE + key.substring(PREFIX.length()) + "-".repeat(100);
    }

    /** One write through {@code member}; empty if it is not acknowledged. */
    Optional<Write> writeAt(String member) throws InterruptedException {
        try (var client = new IndependentClient(lab.client(member))) {
            return listens(lab, member) ? write(client) : Optional.empty();
        }
    }

    /** The keys that {@code member} returns with their right value. */
    Set<String> readAt(String member) throws IOException, InterruptedException {
        try (var client = new IndependentClient(longTimeoutSettings(lab.client(member)))) {
            GetOption all = GetOption.builder().isPrefix(true).build();
            return client.call(etcd -> etcd.getKVClient().get(bytes(PREFIX), all)).getKvs().stream()
                    .filter(each ->
                            each.getValue().equals(bytes(value(each.getKey().toString(UTF_8)))))
                    .map(each -> each.getKey().toString(UTF_8))
                    .collect(Collectors.toSet());
        }
    }

    /** The names of the members that vote, according to {@code member}. */
    List<String> membersAt(String member) throws IOException, InterruptedException {
        try (var client = new IndependentClient(longTimeoutSettings(lab.client(member)))) {
            return client.call(etcd -> etcd.getClusterClient().listMember()).getMembers().stream()
                    .filter(each -> !each.isLearner())
                    .map(Member::getName)
                    .sorted()
                    .toList();
        }
    }

    /** Only meanwhile the writers are busy, to save processor time. */
    void awaitWrites() {
        int wanted = writes.size() + BATCH;
        interval = BUSY;
        Waits.await(BATCH + " more writes").pollInterval(BUSY.multipliedBy(5)).until(() -> writes.size() >= wanted);
        interval = CALM;
    }

    /** Keeps the writers busy for {@code time}, whether their writes work or not. */
    void hurry(Duration time) throws InterruptedException {
        interval = BUSY;
        Thread.sleep(time);
        interval = CALM;
    }

    /** Call it when their loss has been judged. */
    void forgetWritesMissingAt(String member) throws IOException, InterruptedException {
        List<Write> before = writes();
        Set<String> present = readAt(member);
        writes.removeAll(
                before.stream().filter(write -> !present.contains(write.key())).toList());
    }

    void hold() {
        held = true;
    }

    /** Writers stop when they see the revision fall, and go on after a repair. */
    void release() {
        held = false;
    }

    /** The operator has accepted that the revision begins lower. */
    void restart() {
        highest.set(0);
        watchers.forEach(Watcher::inform);
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }

    List<Watcher> watchers() {
        return watchers;
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
