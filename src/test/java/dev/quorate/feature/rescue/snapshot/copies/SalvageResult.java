package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.JournalWriter.done;
import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Contents;
import dev.quorate.testing.etcd.EtcdCluster;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.LeaseOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What {@code snapshot copy} says of some data directories, and what real etcd serves from its snapshot.
 *
 * @param said by the command that made the snapshot
 */
record SalvageResult(String said, StatedLoss loss, Contents served) {

    /** What a result serves that says that nobody can log in. */
    static final Contents LOCKED = new Contents(Map.of(), List.of(), 0, Set.of());

    /** Whatever needs no flag is taken for exact. */
    static SalvageResult of(List<Path> sources, Path parent, Expected expected) throws Exception {
        Path home = Files.createTempDirectory(parent, "home");
        Path result = home.resolve("result.db");
        List<String> command = new ArrayList<>(List.of("snapshot", "copy"));
        sources.forEach(source -> command.add(source.toString()));
        command.add(result.toString());
        Program program = new Program(home).findingEtcd();
        Program.Result copied = program.run(command.toArray(String[]::new));
        if (copied.status() != 0 || copied.errorText().contains("--salvage")) {
            assertThat(copied.errorText()).contains("--salvage");
            Files.deleteIfExists(result);
            Files.deleteIfExists(home.resolve("result.db.json"));
            command.addAll(List.of("--salvage", "--yes"));
            copied = program.succeeds(command.toArray(String[]::new));
        }
        StatedLoss loss = lossIn(home.resolve("result.db.loss.txt"));
        return new SalvageResult(copied.errorText(), loss, serve(result, loss, expected));
    }

    /** @param leases those to look for */
    record Expected(String version, boolean authentication, List<Long> leases) {}

    private static StatedLoss lossIn(Path file) throws IOException {
        return Files.exists(file) ? new StatedLoss(Files.readAllLines(file)) : StatedLoss.NONE;
    }

    /** Also checks that users and authentication are there, or are said to be lost. */
    private static Contents serve(Path result, StatedLoss loss, Expected expected) throws Exception {
        boolean login = expected.authentication() && !loss.mentions("DISABLED");
        try (EtcdCluster etcd = RestoredEtcd.of(expected.version(), result).start();
                Client client = RecordedHistory.connect(etcd.server(0), login ? "root" : "");
                Client anonymous = RecordedHistory.connect(etcd.server(0), "")) {
            if (loss.mentions("nobody can log in")) {
                assertThat(client.getKVClient().get(bytes("/"))).failsWithin(Duration.ofMinutes(1));
                return LOCKED;
            }
            if (login) {
                assertThat(done(client.getAuthClient().userGet(bytes("reader"))).getRoles())
                        .containsExactly("reader");
                assertThat(anonymous.getKVClient().get(bytes("/"))).failsWithin(Duration.ofMinutes(1));
            }
            List<Long> leases = new ArrayList<>();
            for (long lease : expected.leases()) {
                if (done(client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT))
                                .getGrantedTTL()
                        == 100_000) {
                    leases.add(lease);
                }
            }
            return RecordedHistory.contentsOf(client, leases);
        }
    }

    boolean isExact() {
        return loss.equals(StatedLoss.NONE);
    }

    boolean saysNothingIsLost() {
        return said.contains("no acknowledged write is lost");
    }

    /** How it differs from {@code truth} although {@code allowed} does not allow it. Values that {@code log} lacks have no checksum. */
    List<String> differences(Contents truth, StatedLoss allowed, RecordedValues log) {
        List<String> found = new ArrayList<>();
        Stream.concat(truth.keys().keySet().stream(), served.keys().keySet().stream())
                .distinct()
                .forEach(name -> {
                    KeyValue was = truth.keys().get(name);
                    KeyValue key = served.keys().get(name);
                    boolean same = numbers(was).equals(numbers(key))
                            && (was.getValue().equals(key.getValue())
                                    || !log.has(was.getValue().toString()));
                    if (!same && !allowed.allows(name, was, key)) {
                        found.add(name + " is " + described(key) + ", was " + described(was));
                    }
                });
        if (!served.leases().containsAll(truth.leases()) && !allowed.mentions("leases without keys")) {
            found.add("the leases are " + served.leases() + ", were " + truth.leases());
        }
        if (served.revision() < truth.revision() && !allowed.mentions("--bump-revision")) {
            found.add("the revision is " + served.revision() + ", was " + truth.revision());
        }
        return found;
    }

    /** The leases that are back, and the users and roles that differ, although the loss does not say so. */
    List<String> otherDifferences(Contents truth) {
        List<String> found = new ArrayList<>();
        if (!truth.leases().containsAll(served.leases()) && !loss.mentions("revoked ones may exist again")) {
            found.add("a revoked lease is back");
        }
        Stream.concat(truth.access().stream(), served.access().stream())
                .filter(line -> truth.access().contains(line) != served.access().contains(line))
                .filter(line ->
                        !loss.mentions("users and roles are ") && !loss.mentions(line.substring(0, 4) + "s are lost"))
                .forEach(found::add);
        return found;
    }

    private static String described(KeyValue key) {
        return key == null
                ? "absent"
                : "%s %.8s, %d bytes"
                        .formatted(numbers(key), key.getValue(), key.getValue().size());
    }

    private static List<Long> numbers(KeyValue key) {
        return key == null
                ? List.of()
                : List.of(key.getCreateRevision(), key.getModRevision(), key.getVersion(), key.getLease());
    }

    /** The percentage of the keys of {@code truth} that have their value. */
    double right(Contents truth) {
        return share(truth, key -> {
            KeyValue got = served.keys().get(key.getKey().toString());
            return got != null && got.getValue().equals(key.getValue());
        });
    }

    static double share(Contents all, Predicate<KeyValue> which) {
        return 100.0
                * all.keys().values().stream().filter(which).count()
                / all.keys().size();
    }

    /** A loss without a last revision allows almost any key to be out of date, so it proves little. */
    String verdict() {
        return isExact() ? "exact" : loss.uncertain() + " uncertain" + (loss.isOpen() ? ", open-ended" : "");
    }
}
