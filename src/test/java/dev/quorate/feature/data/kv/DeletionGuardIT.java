package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.undo.UndoJournal;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("core")
class DeletionGuardIT {

    private static final SizeLog SIZES = new SizeLog(new StateDirectory(Path.of("none")), Clock.systemUTC());

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    private Connections connections;
    private Sessions sessions;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void fill() {
        stand(Optional.empty(), false);
        client().keys().delete(new DeleteRequest(KeyRange.all(), false));
        List.of("/a/1", "/a/2", "/a/3", "/b")
                .forEach(key -> client().keys().put(PutRequest.of(Bytes.of(key), Bytes.of("v"))));
    }

    @AfterEach
    void close() {
        connections.close();
    }

    @Test
    void showsWhatAPrefixTakesAndAsks() throws Exception {
        FakeInvocation invocation = delete("del", "/a/", "--prefix").typing("yes");

        run(invocation);

        assertThat(invocation.notes()).containsExactly("3 keys will be deleted, from \"/a/1\" to \"/a/3\"");
        assertThat(invocation.written()).isEqualTo("3\n");
    }

    @Test
    void aNoLeavesEverything() {
        FakeInvocation invocation = delete("del", "/a/1", "/a/3", "--range").typing("no");

        assertThatThrownBy(() -> run(invocation)).hasMessage("nothing was changed");

        assertThat(invocation.notes()).containsExactly("2 keys will be deleted, from \"/a/1\" to \"/a/2\"");
        assertThat(keys()).isEqualTo(4);
    }

    @Test
    void everythingWantsTheNameOfTheContext() throws Exception {
        stand(Optional.of("prod"), false);
        FakeInvocation hasty = delete("del", "", "--prefix").typing("yes");
        FakeInvocation meant = delete("del", "", "--from-key").typing("prod");

        assertThatThrownBy(() -> run(hasty)).hasMessage("nothing was changed");
        run(meant);

        assertThat(hasty.notes())
                .containsExactly("all keys in the cluster: 4 keys will be deleted, from \"/a/1\" to \"/b\"");
        assertThat(meant.written()).isEqualTo("4\n");
    }

    @Test
    void withoutAContextTheEndpointIsTheName() throws Exception {
        String shown = sessions.current().shownName();

        run(delete("del", "", "--prefix").typing(shown));

        assertThat(shown).matches("127\\.0\\.0\\.\\d+:\\d+");
        assertThat(keys()).isZero();
    }

    @Test
    void oneKeyAndNoKeyAreNoQuestion() throws Exception {
        FakeInvocation one = delete("del", "/b");
        FakeInvocation none = delete("del", "/nothing/", "--prefix");

        run(one);
        run(none);

        assertThat(one.written()).isEqualTo("1\n");
        assertThat(none.written()).isEqualTo("0\n");
    }

    @Test
    void nobodyIsAskedInAPipeOrWithYes() throws Exception {
        run(line("del", "/a/", "--prefix"));
        run(delete("del", "", "--prefix").assumingYes());

        assertThat(keys()).isZero();
    }

    @Test
    void aDryRunShowsWhatWouldGoAndTakesNothing() throws Exception {
        stand(Optional.empty(), true);
        FakeInvocation range = delete("del", "/a/1", "/a/3").asDryRun();
        FakeInvocation one = line("del", "/b").asDryRun();
        FakeInvocation none = line("del", "/nothing").asDryRun();
        FakeInvocation json =
                new FakeInvocation(Lines.bind(commands(), "del", "", "--prefix"), OutputFormat.JSON).asDryRun();

        for (FakeInvocation each : List.of(range, one, none, json)) {
            run(each);
        }

        assertThat(range.written()).isEqualTo("2 keys would be deleted, from \"/a/1\" to \"/a/2\"\n");
        assertThat(one.written()).isEqualTo("1 key would be deleted: \"/b\"\n");
        assertThat(none.written()).isEqualTo("no keys would be deleted\n");
        assertThat(json.written()).isEqualTo("{\"keys\":4,\"first\":\"L2EvMQ==\",\"last\":\"L2I=\"}\n");
        assertThat(keys()).isEqualTo(4);
    }

    @Test
    void veryManyKeysWantTheNameOfTheContextAsEverythingDoes() throws Exception {
        stand(Optional.of("prod"), false);
        for (int hundred = 0; hundred < 100; hundred++) {
            List<Operation> puts = new ArrayList<>();
            for (int each = 0; each < 100; each++) {
                Bytes key = Bytes.of(String.format("/many/%d/%d", hundred, each));
                puts.add(new Operation.Put(PutRequest.of(key, Bytes.of("v"))));
            }
            client().keys().transact(new TxnRequest(List.of(), puts, List.of()));
        }
        FakeInvocation hasty = delete("del", "/many/", "--prefix").typing("yes");
        FakeInvocation meant = delete("del", "/many/", "/n", "--range").typing("prod");

        assertThatThrownBy(() -> run(hasty)).hasMessage("nothing was changed");
        run(meant);

        assertThat(hasty.notes()).containsExactly("10,000 keys will be deleted, from \"/many/0/0\" to \"/many/99/99\"");
        assertThat(meant.written()).isEqualTo("10000\n");
    }

    @Test
    void findsTheLastKeyOfAnyRange() {
        Random random = new Random(64);
        client().keys().delete(new DeleteRequest(KeyRange.all(), false));
        TreeSet<Bytes> all = new TreeSet<>();
        for (int count = 0; count < 300; count++) {
            byte[] key = new byte[1 + random.nextInt(5)];
            for (int index = 0; index < key.length; index++) {
                key[index] = (byte) (random.nextBoolean() ? random.nextInt(3) - 1 : random.nextInt(256));
            }
            all.add(Bytes.of(key));
            client().keys().put(PutRequest.of(Bytes.of(key), Bytes.EMPTY));
        }
        List<Bytes> places = List.copyOf(all);
        for (int round = 0; round < 300; round++) {
            Bytes from = places.get(random.nextInt(places.size()));
            Bytes to = places.get(random.nextInt(places.size()));
            assertThat(Deletion.of(client().keys(), KeyRange.prefix(from)).last())
                    .isEqualTo(all.subSet(from, true, lastWith(from, all), true).last());
            if (from.compareTo(to) < 0) {
                assertThat(Deletion.of(client().keys(), KeyRange.between(from, to)))
                        .isEqualTo(new Deletion(all.subSet(from, to).size(), from, all.lower(to)));
            }
        }
        assertThat(Deletion.of(client().keys(), KeyRange.all()))
                .isEqualTo(new Deletion(all.size(), all.first(), all.last()));
    }

    private static Bytes lastWith(Bytes prefix, Set<Bytes> all) {
        return all.stream().filter(key -> key.startsWith(prefix)).reduce(prefix, (one, next) -> next);
    }

    @Test
    void showsAKeyThatCannotBeSeenAsTheLineWritesIt() throws Exception {
        client().keys().put(PutRequest.of(Bytes.wrap(new byte[] {'/', 'a', '/', 0x1b, (byte) 0xfd}), Bytes.EMPTY));
        FakeInvocation invocation = line("del", "/a/", "--prefix").asDryRun();

        run(invocation);

        assertThat(invocation.written()).isEqualTo("4 keys would be deleted, from $'/a/\\x1b\\xfd' to \"/a/3\"\n");
    }

    private void stand(Optional<String> context, boolean readOnly) {
        EtcdSettings found = etcd.settings();
        var settings = new EtcdSettings(
                found.endpoints(),
                found.tls(),
                found.credentials(),
                found.timeouts(),
                found.keepAlive(),
                found.limits(),
                readOnly,
                Optional.empty(),
                Optional.empty());
        sessions = new Sessions(new Session(context, settings, Session.Options.DEFAULT));
        if (connections != null) {
            connections.close();
        }
        connections = new Connections(sessions, new GrpcClients());
    }

    private KvCommands commands() {
        return new KvCommands(
                connections,
                sessions,
                SIZES,
                new UndoJournal(new StateDirectory(home), sessions, Clock.systemUTC()),
                false);
    }

    private FakeInvocation delete(String... words) {
        return line(words).atTerminal();
    }

    private FakeInvocation line(String... words) {
        return new FakeInvocation(Lines.bind(commands(), words), OutputFormat.SIMPLE);
    }

    private static void run(FakeInvocation invocation) throws Exception {
        invocation.command().handler().run(invocation);
    }

    private EtcdClient client() {
        return connections.client();
    }

    private long keys() {
        return client().keys().range(RangeRequest.of(KeyRange.all())).count();
    }
}
