package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.rescue.disasters.Clients.Write;
import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.feature.rescue.disasters.Fault.Part;
import dev.quorate.feature.rescue.disasters.MemberFiles.Content;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the faults of a scenario, and knows which members they still affect. */
final class Incident implements AutoCloseable {

    private static final Duration BETWEEN_FAULTS = Duration.ofMillis(400);

    /** For members that were started to elect a leader, or to end again. */
    static final Duration TO_SETTLE = Duration.ofSeconds(3);

    private final Lab lab;
    private final Site site;
    private final Clients clients;
    private final Map<Kind, Set<String>> affected = new EnumMap<>(Kind.class);
    private final Map<String, Map<Path, Content>> earlier = new HashMap<>();
    private final Set<Kind> injected = EnumSet.noneOf(Kind.class);
    private final Set<String> inBackup = new HashSet<>();
    private final Set<String> damagedLogs = new HashSet<>();
    private final Set<String> damagedDatabases = new HashSet<>();
    private final Map<String, Long> databaseRevisions = new HashMap<>();
    private Optional<SlowHashProxy> proxy = Optional.empty();
    private boolean expiredHere;

    Incident(Lab lab, Clients clients) {
        this.lab = lab;
        this.site = lab.site();
        this.clients = clients;
    }

    /** The members that {@code kind} has hit, and that nobody has helped yet. */
    Set<String> hitBy(Kind kind) {
        return affected.computeIfAbsent(kind, _ -> new TreeSet<>());
    }

    /** The kinds of fault that have hit a member. A fault of a host that was already gone has not, and a pause or a kill does not count if a later fault has undone it. */
    Set<Kind> injected() {
        return injected;
    }

    /** Whether the certificates on this machine were made to expire, which needs no host that can be reached. */
    boolean expiredHere() {
        return expiredHere;
    }

    /** The members whose hosts can be reached. */
    List<String> present() {
        return lab.scenario().members().stream().filter(this::isPresent).toList();
    }

    private boolean isPresent(String member) {
        return !hitBy(Kind.HOST_GONE).contains(member)
                && !hitBy(Kind.HOST_BACK_LATER).contains(member);
    }

    /** The acknowledged writes that the snapshot has. */
    Set<String> inBackup() {
        return inBackup;
    }

    /** The ordinary life of the cluster, before the faults. */
    void live() throws IOException, InterruptedException {
        if (site instanceof SandboxSite
                && lab.scenario().change().isEmpty()
                && lab.scenario().faults().getFirst().detail() % Integer.getInteger("large", 5) == 0) {
            clients.enlargeDatabase();
        }
        clients.awaitWrites();
        copyForRollBacks();
        saveBackup();
        if (lab.scenario().layout().longLog()) {
            clients.lengthenLog();
        }
        clients.awaitWrites();
        lab.type("status");
    }

    /** For a cluster that already has a past. */
    void liveBriefly() throws InterruptedException {
        saveBackup();
        clients.awaitWrites();
    }

    private void saveBackup() throws InterruptedException {
        if (lab.scenario().backup()) {
            clients.writes().forEach(write -> inBackup.add(write.key()));
            assertThat(lab.type("snapshot save").status()).as("snapshot save").isZero();
        }
    }

    /** A host that seemed gone for good boots, and starts its member. Writers wait for the next repair, as they could reach the old cluster. */
    void bringBack(String member) throws IOException, InterruptedException {
        lab.transcript().add("the host of %s returns".formatted(member));
        clients.hold();
        hitBy(Kind.HOST_GONE).remove(member);
        site.setReachable(member, true);
        start(member);
    }

    void happen(List<Fault> faults) throws IOException, InterruptedException {
        for (Fault fault : faults) {
            apply(fault);
            if (fault.kind() == Kind.FULL_DISK) {
                clients.hurry(TO_SETTLE); // etcd notices it when its database grows
            }
            Thread.sleep(fault.restarted() || fault.kind() == Kind.EXPIRY ? TO_SETTLE : BETWEEN_FAULTS);
        }
    }

    private void copyForRollBacks() throws IOException, InterruptedException {
        for (Fault fault : lab.scenario().faults()) {
            for (String member : fault.kind() == Kind.ROLL_BACK ? fault.victims() : List.<String>of()) {
                site.setPaused(member, true);
                earlier.put(member + fault.part(), lab.files(member).read(fault.part()));
                site.setPaused(member, false);
            }
        }
    }

    private void apply(Fault fault) throws IOException, InterruptedException {
        lab.transcript()
                .add("fault: %s (%d) after %d writes"
                        .formatted(fault, fault.detail(), clients.writes().size()));
        List<String> victims = fault.kind() == Kind.EXPIRY
                ? present()
                : fault.victims().stream().filter(this::isPresent).toList();
        if (fault.kind().kills()) {
            for (String member : victims) {
                site.kill(member);
                hitBy(Kind.PAUSE).remove(member);
            }
        }
        if (fault.kind() == Kind.EXPIRY) {
            expire(victims);
        } else if (fault.kind() == Kind.LEARNER) {
            clients.addLearner();
        }
        for (String member : victims) {
            apply(fault, member);
            hitBy(fault.kind()).add(member);
            injected.add(fault.kind());
        }
        for (String member : fault.restarted() ? victims : List.<String>of()) {
            start(member);
            hitBy(Kind.KILL).remove(member);
        }
        injected.removeIf(kind -> hitBy(kind).isEmpty());
    }

    private void apply(Fault fault, String member) throws IOException, InterruptedException {
        if (fault.kind().changesFiles()) {
            noteDamage(fault, member);
        }
        MemberFiles files = lab.files(member);
        switch (fault.kind()) {
            case KILL, KILLED_CONSOLE, LEARNER -> {}
            case PAUSE -> site.setPaused(member, true);
            case PARTITION, FULL_DISK, UNRESOLVED_NAMES, ONE_WAY_BLOCK, CLOCK_SKEW, WRONG_OWNER ->
                site.setFault(fault.kind(), member, true);
            case HOST_GONE, HOST_BACK_LATER -> site.setReachable(member, false);
            case WIPE -> files.wipe();
            case FLIP -> files.flip(fault.part(), fault.detail(), othersCanCompare(fault));
            case CUT -> files.cut(fault.part(), fault.detail());
            case DELETE -> files.delete(fault.part(), fault.detail());
            case ROLL_BACK -> files.rollBack(fault.part(), earlier.get(member + fault.part()));
            case MISTYPED_SETTING -> files.mistypeSetting();
            case SLOW_HASH -> proxy = Optional.of(new SlowHashProxy(() -> site.address(member)));
            case NEW_ADDRESS -> readdress(member);
            case EXPIRY -> restart(member);
        }
    }

    /** A database has no checksum for its values: a changed one can be noticed only if a majority is left to compare with. */
    private boolean othersCanCompare(Fault flip) {
        return lab.scenario().faults().size() == 1
                && flip.victims().size() <= lab.scenario().members().size() / 2;
    }

    private void noteDamage(Fault fault, String member) throws InterruptedException {
        if (!damagedDatabases.contains(member)) {
            databaseRevisions.putIfAbsent(
                    member, DataDirectories.local().revision(lab.files(member).data()));
        }
        if (fault.changes(Part.LOG)) {
            damagedLogs.add(member);
        }
        if (fault.changes(Part.DATABASE)) {
            damagedDatabases.add(member);
            databaseRevisions.remove(member);
        }
    }

    /** Whoever changes the address also changes the cluster file. */
    private void readdress(String member) throws IOException {
        String old = site.address(member);
        site.readdress(member);
        Path file = Lab.clusterIn(lab.home()).file();
        Files.writeString(file, Files.readString(file).replace(old + "}", site.address(member) + "}"));
    }

    /** A member cannot listen on an address that its host no longer has. On loopback it could. */
    private void start(String member) throws InterruptedException {
        if (!hitBy(Kind.NEW_ADDRESS).contains(member)) {
            site.start(member);
        }
    }

    /** Connections outlive their certificates. */
    private void restart(String member) throws InterruptedException {
        if (site.runs(member)) {
            site.kill(member);
            start(member);
        }
    }

    /** Replaces each certificate, here and on the hosts, by one for the same key that ended yesterday. */
    private void expire(List<String> members) throws IOException {
        KnownCluster known = lab.known();
        PkiStore store = known.pki(Clock.systemUTC());
        List<IssuedCertificate> certificates = store.certificates();
        Map<String, Path> byContent = new HashMap<>();
        for (Path file : certificatesIn(store.directory())) {
            byContent.put(Files.readString(file), file);
        }
        PkiStore past = known.pki(Clock.offset(Clock.systemUTC(), Duration.ofDays(-366)));
        new StoreRenewals(store).renew(past.authority(PkiStore.NO_PASSPHRASE).renewed(), certificates, false);
        expiredHere = true;
        for (String member : members) {
            for (Path file : certificatesIn(site.root(member).resolve("etc/etcd/pki"))) {
                Files.writeString(file, Files.readString(byContent.get(Files.readString(file))));
            }
        }
    }

    private static List<Path> certificatesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".crt")).toList();
        }
    }

    /** The acknowledged writes that lie in the backup, or in an undamaged log or database on a host that can be reached. */
    Set<String> onUndamagedFiles() throws IOException {
        Set<String> logged = new HashSet<>();
        long stored = 0;
        for (String member : present()) {
            if (!damagedLogs.contains(member)) {
                logged.addAll(lab.files(member).keysInLog());
            }
            stored = Math.max(stored, databaseRevisions.getOrDefault(member, 0L));
        }
        Set<String> keys = new TreeSet<>(inBackup);
        for (Write write : clients.writes()) {
            if (!write.stray() && (write.revision() <= stored || logged.contains(write.key()))) {
                keys.add(write.key());
            }
        }
        return keys;
    }

    /** What a person does about {@code kind}; false if it affects no member. */
    boolean end(Kind kind) throws IOException, InterruptedException {
        List<String> members = hitBy(kind).stream()
                .filter(member -> kind == Kind.HOST_BACK_LATER || present().contains(member))
                .toList();
        for (String member : members) {
            lab.transcript().add("a person ends %s of %s".formatted(kind, member));
            hitBy(kind).remove(member);
            switch (kind) {
                case SLOW_HASH -> close();
                case HOST_BACK_LATER -> {
                    site.setReachable(member, true);
                    start(member);
                }
                default -> site.setFault(kind, member, false);
            }
        }
        if (!members.isEmpty() && kind != Kind.SLOW_HASH) {
            Thread.sleep(TO_SETTLE);
        }
        return !members.isEmpty();
    }

    /** Gives {@code member}, whose host is gone, a new one, and returns its address. */
    String provideHost(String member) throws IOException {
        if (hitBy(Kind.HOST_GONE).contains(member)) {
            site.provideHost(member);
            affected.values().forEach(members -> members.remove(member));
        }
        return site.address(member);
    }

    /** The flag that makes a command reach the member that is too slow to hash through its proxy; empty if there is none. */
    String endpointsFlag() {
        Stream<String> direct =
                lab.scenario().members().stream().map(member -> "http://" + site.address(member) + ":2379");
        return proxy.map(slow ->
                        " --context lab --endpoints " + slow.endpoint() + "," + direct.collect(Collectors.joining(",")))
                .orElse("");
    }

    /** Whether a hash has timed out since the last call. */
    boolean hashTimedOut() {
        return proxy.isPresent() && proxy.get().hasWithheld();
    }

    @Override
    public void close() throws IOException {
        if (proxy.isPresent()) {
            proxy.get().close();
        }
        proxy = Optional.empty();
    }
}
