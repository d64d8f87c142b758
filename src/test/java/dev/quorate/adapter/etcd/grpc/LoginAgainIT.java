package dev.quorate.adapter.etcd.grpc;

import static dev.quorate.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches.Watch;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls and streams of a client whose token etcd has forgotten. The oldest etcd words its refusals differently. */
@ParameterizedClass
@ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
final class LoginAgainIT {

    private static final Bytes KEY = Bytes.of("key");
    private static final WatchRequest WATCH = new WatchRequest(KeyRange.single(KEY), 0, false, false);
    private static EtcdCluster etcd;

    @Parameter
    private String version;

    private final List<WatchResponse> answers = new CopyOnWriteArrayList<>();
    private EtcdClient client;

    @BeforeParameterizedClassInvocation
    static void start(String version) {
        etcd = withAuthentication(version, 1);
    }

    private static EtcdCluster withAuthentication(String version, int members) {
        EtcdCluster cluster =
                EtcdCluster.of(version).members(members).with("--bcrypt-cost=4").start();
        try (EtcdClient first = new GrpcClients().connect(cluster.longTimeoutSettings())) {
            first.access().addUser("root", "pw");
            first.access().addRole("root");
            first.access().grantRole("root", "root");
            first.access().addUser("ann", "pw");
            first.access().enable();
        }
        return cluster;
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void logIn() {
        client = as(etcd.longTimeoutSettings(), "root");
        put(client, "before");
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aWatchStartsWithATokenThatIsNoLongerValid() {
        invalidateTokens();

        try (Watch _ = client.watches().open(WATCH, answers::add)) {
            put(client, "after");

            await("the event").untilAsserted(() -> assertThat(values()).containsExactly("after"));
        }
    }

    @Test
    void aWatchContinuesAfterARestart() {
        try (Watch _ = client.watches().open(WATCH, answers::add);
                EtcdClient other = as(etcd.longTimeoutSettings(), "root")) {
            invalidateTokens();
            restart(() -> {});
            put(other, "after");

            await("the event").untilAsserted(() -> assertThat(values()).containsExactly("after"));
            assertThat(answers).noneMatch(WatchResponse::canceled);
        }
    }

    @Test
    void aWatchThatTheRolesDoNotPermitIsStillRefused() throws InterruptedException {
        try (EtcdClient ann = as(etcd.longTimeoutSettings(), "ann")) {
            ann.access().rolesOf("ann");
            try (Watch watch = ann.watches().open(WATCH, answers::add)) {
                watch.await();
            }
        }

        assertThat(answers)
                .singleElement()
                .satisfies(answer -> assertThat(answer.cancelReason()).contains("permission denied"));
    }

    @Test
    void aSnapshotIsSavedWithATokenThatIsNoLongerValid() throws IOException {
        invalidateTokens();

        assertThat(snapshotSize(client)).isPositive();
    }

    @Test
    void aLeaseIsKeptAliveThroughAnOutage() throws Exception {
        long lease = client.leases().grant(12, 0).id();
        AtomicInteger renewals = new AtomicInteger();
        EtcdSettings.Timeouts brief = new EtcdSettings.Timeouts(Duration.ofMillis(300), Duration.ofSeconds(30));
        try (EtcdClient keeper = as(etcd.settings().withTimeouts(brief), "root")) {
            FutureTask<Boolean> keeping = new FutureTask<>(() -> {
                keeper.leases().keepAlive(lease, kept -> kept.ttl() > 0 && renewals.incrementAndGet() < 2);
                return true;
            });
            Thread.ofPlatform().daemon().start(keeping);
            await("the first renewal").until(() -> renewals.get() == 1);

            restart(() -> await("a renewal to be due")
                    .pollDelay(Duration.ofSeconds(5))
                    .until(() -> true));
            keeping.get();
        }

        assertThat(renewals).hasValue(2);
    }

    /** Such a token has an index that the restored member has not reached; etcd would wait for that index. */
    @Test
    void aWriteAfterARestoreIsAnsweredAndAppliedOnce() {
        String data = etcd.server(0).dataDirectory().toString();
        restart(() -> Shell.run(etcd.directory(), List.of("cp", "-a", data, "older")));
        for (int write = 0; write < 50; write++) {
            put(client, "lost");
        }
        try (EtcdClient late = as(etcd.longTimeoutSettings(), "root")) {
            put(late, "lost");
            restart(() -> Shell.run(etcd.directory(), List.of("sh", "-c", "rm -r \"$0\" && mv older \"$0\"", data)));

            late.keys().put(PutRequest.of(Bytes.of("restored"), Bytes.of("v")));

            assertThat(late.keys()
                            .range(RangeRequest.of(KeyRange.single(Bytes.of("restored"))))
                            .keyValues())
                    .extracting(KeyValue::version)
                    .containsExactly(1L);
        }
    }

    /** A login needs a quorum, so the old token is all there is. */
    @Test
    void theLastMemberGivesASnapshotAfterTheMemberOfTheLoginHasDied() throws IOException {
        try (EtcdCluster pair = withAuthentication(version, 2);
                EtcdClient both = as(pair.settings(), "root")) {
            put(both.at(pair.endpoints().getLast()), "v");
            both.at(pair.endpoints().getFirst()).keys().range(RangeRequest.of(KeyRange.single(KEY)));

            pair.server(1).kill();

            assertThat(snapshotSize(both)).isPositive();
        }
    }

    /** Newer releases tell only a user who is logged in; then the error is the lost quorum, not a member that hangs. */
    @Test
    void theLastMemberIsHeardByAClientThatCannotLogIn() {
        try (EtcdCluster pair = withAuthentication(version, 2)) {
            pair.server(1).kill();
            Endpoint last = pair.endpoints().getFirst();
            await("an answer without a leader").untilAsserted(() -> {
                try (EtcdClient late = as(pair.settings().withEndpoints(List.of(last)), "root")) {
                    String heard;
                    try {
                        heard = "leader " + late.maintenance().status(last).leader();
                    } catch (OperatorException e) {
                        heard = e.failure().what();
                    }
                    assertThat(heard).matches("leader 0|etcdserver: no leader.*");
                }
            });
        }
    }

    private static long snapshotSize(EtcdClient client) throws IOException {
        AtomicLong size = new AtomicLong();
        client.maintenance().snapshot(client.endpoints().getFirst(), (part, _) -> size.addAndGet(part.remaining()));
        return size.get();
    }

    private List<String> values() {
        return answers.stream()
                .flatMap(answer -> answer.events().stream())
                .map(event -> event.keyValue().value().text())
                .toList();
    }

    /** etcd forgets the tokens of a user whose password is set, as it forgets those that expire. */
    private static void invalidateTokens() {
        try (EtcdClient other = as(etcd.longTimeoutSettings(), "root")) {
            other.access().changePassword("root", "pw");
        }
    }

    private static void restart(Runnable meanwhile) {
        EtcdServer server = etcd.server(0);
        server.kill();
        meanwhile.run();
        server.start();
        server.awaitHealthy();
    }

    private static void put(EtcdClient client, String value) {
        client.keys().put(PutRequest.of(KEY, Bytes.of(value)));
    }

    private static EtcdClient as(EtcdSettings settings, String user) {
        return new GrpcClients().connect(settings.withCredentials(new EtcdSettings.Credentials(user, "pw")));
    }
}
