package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.feature.rescue.disasters.Fault.Part;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster and what happens to it.
 *
 * @param backup whether a snapshot is saved some time before the faults
 * @param change an operation that is under way when the faults happen; it chooses them itself
 */
record Scenario(
        String version,
        List<String> members,
        Layout layout,
        Login login,
        boolean backup,
        List<Fault> faults,
        Optional<Change> change) {

    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7);

    static final String COMPOSE = "compose";
    static final String PODMAN = "podman";

    enum Login {
        NONE,
        PASSWORD,
        CERTIFICATE
    }

    enum Storage {
        PLAIN,
        SEPARATE_LOG,
        LINKED,
        MOUNTED
    }

    /**
     * @param form of the configuration, or what runs the containers
     * @param certificates the mode of the cluster file; empty without TLS
     * @param raftSnapshots whether members write raft snapshots in the short time that they run
     * @param longLog whether the log gets a second file
     */
    record Layout(String form, String certificates, Storage storage, boolean raftSnapshots, boolean longLog) {

        boolean tls() {
            return !certificates.isEmpty();
        }

        @Override
        public String toString() {
            return "%s, %s, %s%s%s"
                    .formatted(
                            form,
                            tls() ? certificates : "no TLS",
                            storage,
                            raftSnapshots ? ", raft snapshots" : "",
                            longLog ? ", long log" : "");
        }
    }

    Scenario(String version, List<String> members, Layout layout, Login login, boolean backup, List<Fault> faults) {
        this(version, members, layout, login, backup, faults, Optional.empty());
    }

    static Scenario of(long seed, boolean hosts) {
        var random = new Random(new SplittableRandom(hosts ? -seed : seed).nextLong());
        String version = pick(random, VERSIONS);
        List<String> members = IntStream.rangeClosed(1, pick(random, List.of(1, 1, 3, 3, 3, 3, 5)))
                .mapToObj(number -> "etcd" + number)
                .toList();
        List<Fault> faults = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            faults.add(fault(random, pick(random, kinds(hosts, members.size(), faults.isEmpty())), members));
        }
        Login login = pick(random, List.of(Login.NONE, Login.NONE, Login.PASSWORD, Login.CERTIFICATE));
        Layout layout = layout(random, hosts, faults, login);
        var scenario = new Scenario(version, members, layout, login, random.nextBoolean(), List.copyOf(faults));
        return random.nextInt(3) < (hosts ? 2 : 1) ? scenario.withMisleadingFault(random, hosts) : scenario;
    }

    /**
     * A scenario for hosts whose members are containers, under Compose or under Podman with systemd. It has no fault whose repair
     * changes the definition of a container, because only its owner can do that.
     */
    static Scenario inContainers(long seed) {
        var random = new SplittableRandom(seed);
        Scenario drawn = Stream.generate(() -> of(random.nextLong(), true))
                .filter(scenario -> !scenario.layout.tls() && scenario.members.size() <= 3)
                .filter(scenario -> Stream.of(
                                Kind.HOST_GONE, Kind.NEW_ADDRESS, Kind.MISTYPED_SETTING, Kind.UNRESOLVED_NAMES)
                        .noneMatch(scenario::has))
                .findFirst()
                .orElseThrow();
        Storage storage = drawn.layout.storage() == Storage.LINKED ? Storage.PLAIN : drawn.layout.storage();
        var layout = new Layout(
                seed % 2 == 0 ? COMPOSE : PODMAN, "", storage, drawn.layout.raftSnapshots(), drawn.layout.longLog());
        return new Scenario(EtcdBinaries.V3_6, drawn.members, layout, drawn.login, drawn.backup, drawn.faults);
    }

    /** Adds a fault that misleads, or has it alone. It comes first, while the cluster is whole. */
    private Scenario withMisleadingFault(Random random, boolean hosts) {
        List<Fault> others = random.nextInt(3) > 0 ? faults.subList(0, Math.min(2, faults.size())) : List.of();
        List<Kind> kinds = Stream.of(Kind.values())
                .filter(kind -> kind.misleads() && (hosts || !kind.needsHosts()) && allows(kind, others))
                .flatMap(kind ->
                        Collections.nCopies(kind.needsHosts() || kind == Kind.SLOW_HASH ? 2 : 1, kind).stream())
                .toList();
        Fault first = fault(random, pick(random, kinds), members);
        return new Scenario(
                version,
                members,
                layout,
                login,
                backup,
                Stream.concat(Stream.of(first), others.stream()).toList());
    }

    /** Nobody updates the names when a host gets another address. The proxy that delays hashes cannot read TLS. */
    private boolean allows(Kind kind, List<Fault> others) {
        boolean moves =
                others.stream().anyMatch(other -> other.kind() == Kind.NEW_ADDRESS || other.kind() == Kind.HOST_GONE);
        return switch (kind) {
            case UNRESOLVED_NAMES -> members.size() > 1 && !moves;
            case ONE_WAY_BLOCK -> members.size() > 1;
            case SLOW_HASH -> members.size() > 1 && !layout.tls();
            default -> true;
        };
    }

    /** The same cluster at a later time. */
    Scenario during(Change next, String running, List<String> present) {
        return new Scenario(
                running,
                present,
                layout,
                login,
                next.operation() == Change.Operation.RESTORE,
                faults,
                Optional.of(next));
    }

    boolean has(Kind kind) {
        return faults.stream().anyMatch(fault -> fault.kind() == kind);
    }

    /** Those with several variants are listed twice. So are those that only hosts have, as few seeds run there. */
    private static List<Kind> kinds(boolean hosts, int members, boolean first) {
        return Stream.of(Kind.values())
                .filter(kind -> !kind.misleads() && (hosts || !kind.needsHosts()))
                .filter(kind -> members > 1 || kind != Kind.PARTITION)
                .filter(kind -> !first || kind != Kind.KILLED_CONSOLE)
                .flatMap(kind -> Collections.nCopies(kind.changesFiles() || kind.needsHosts() ? 2 : 1, kind).stream())
                .toList();
    }

    private static Fault fault(Random random, Kind kind, List<String> members) {
        int majority = members.size() / 2 + 1;
        int count = pick(random, List.of(1, Math.max(1, majority - 1), majority, majority, members.size()));
        List<String> shuffled = new ArrayList<>(members);
        Collections.shuffle(shuffled, random);
        List<Part> parts =
                new ArrayList<>(List.of(Part.LOG, Part.LOG, Part.DATABASE, Part.DATABASE, Part.RAFT_SNAPSHOT));
        if (kind == Kind.ROLL_BACK) {
            parts.add(Part.ALL);
        }
        return new Fault(
                kind,
                kind == Kind.WIPE ? Part.ALL : pick(random, parts),
                shuffled.stream()
                        .limit(kind == Kind.SLOW_HASH ? 1 : count)
                        .sorted()
                        .toList(),
                kind.showsAtStart() || (kind.changesFiles() && random.nextInt(3) == 0),
                random.nextInt(1000));
    }

    private static Layout layout(Random random, boolean hosts, List<Fault> faults, Login login) {
        List<String> modes = new ArrayList<>(List.of("per-member", "combined", "one-for-all"));
        if (login != Login.CERTIFICATE && faults.stream().noneMatch(fault -> fault.kind() == Kind.EXPIRY)) {
            modes.addAll(List.of("", "", ""));
        }
        Storage storage = pick(
                random,
                List.of(Storage.PLAIN, Storage.SEPARATE_LOG, Storage.LINKED, hosts ? Storage.MOUNTED : Storage.PLAIN));
        return new Layout(
                pick(random, List.of("yaml", "environment", "flags", "variables")),
                pick(random, modes),
                faults.stream().anyMatch(fault -> fault.kind() == Kind.FULL_DISK) ? Storage.MOUNTED : storage,
                random.nextBoolean()
                        || faults.stream()
                                .anyMatch(fault -> fault.kind().changesFiles() && fault.part() == Part.RAFT_SNAPSHOT),
                random.nextInt(5) == 0
                        && faults.stream().anyMatch(fault -> fault.kind().changesFiles() && fault.part() == Part.LOG));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The cluster file. */
    String file(Site site) {
        var text = new StringBuilder("name: lab\nmembers:\n");
        members.forEach(name -> text.append("  - {name: %s, address: %s%s}\n"
                .formatted(
                        name,
                        site.address(name),
                        site.alias(name).map(", host: "::concat).orElse(""))));
        String source = change.isPresent()
                ? ""
                : ", source: " + EtcdBinaries.etcd(version).getParent();
        text.append("etcd: {version: %s%s, programs: [etcd]}\n".formatted(version, source));
        text.append("configuration:\n  form: %s\n  options: {bcrypt-cost: 4%s%s}\n"
                .formatted(
                        layout.form(),
                        layout.raftSnapshots() ? ", snapshot-count: 25, max-snapshots: 1000" : "",
                        layout.storage() == Storage.SEPARATE_LOG ? ", wal-dir: /" + MemberFiles.SEPARATE_LOG : ""));
        text.append(has(Kind.UNRESOLVED_NAMES) ? "  advertise: {peers: name}\n" : "");
        text.append(
                layout.tls()
                        ? "certificates: {mode: %s}\n".formatted(layout.certificates())
                        : "  tls: {clients: none, peers: none}\n");
        return text + site.settings();
    }

    @Override
    public String toString() {
        return "%s x%d (%s, login %s%s): %s"
                .formatted(
                        version,
                        members.size(),
                        layout,
                        login,
                        backup ? ", backup" : "",
                        change.map(Change::toString).orElse(faults.toString()));
    }
}
