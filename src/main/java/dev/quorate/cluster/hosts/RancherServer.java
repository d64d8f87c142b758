package dev.quorate.cluster.hosts;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A server of k3s or RKE2 that runs etcd, or has done so. Both keep the same files.
 *
 * @param name of its member, which is new after each reset and each join; empty if it has none yet
 * @param files when each of its known files was last changed
 * @param copies its snapshots and the data that was moved aside, newest first
 * @param beforeReset the member list in the data that its last restore has replaced
 */
public record RancherServer(
        RancherSettings settings,
        HostAddresses addresses,
        String name,
        Optional<StoredIdentity> data,
        Map<Path, Instant> files,
        List<Copy> copies,
        List<Member> beforeReset) {

    private static final ShellScript FILES = ShellScript.file("rancher-files", "list the files of the server");
    private static final int MAX_READ = 5;

    /** @param revision 0 if it is not known, as for a compressed snapshot */
    public record Copy(Path path, boolean snapshot, Instant time, long revision) {

        private boolean isCompressed() {
            return path.toString().endsWith(".zip");
        }

        private Optional<MemberDatabase> read(Host host) throws InterruptedException {
            return DataDirectories.on(host)
                    .database(snapshot ? path : DataDirectories.databaseIn(path.resolve("member")));
        }
    }

    /** Empty if {@code host} has neither system, is only an agent, or uses another datastore. */
    public static Optional<RancherServer> on(Host host) throws InterruptedException {
        for (RancherSettings settings : RancherSettings.on(host)) {
            Path directory = settings.directory();
            Map<Path, Instant> files = new HashMap<>();
            List<Copy> copies = new ArrayList<>();
            for (String line : host.run(FILES.reads(directory, settings.snapshots()))
                    .orThrow()
                    .lines()) {
                String[] words = line.split(" ", 3);
                Instant time = Instant.ofEpochSecond(Long.parseLong(words[1]));
                switch (words[0]) {
                    case "copy" ->
                        copies.add(new Copy(Path.of(words[2].replaceFirst("/member/snap/db$", "")), false, time, 0));
                    case "snapshot" -> copies.add(new Copy(Path.of(words[2]), true, time, 0));
                    default -> files.put(Path.of(words[2]), time);
                }
            }
            Predicate<String> has = file -> files.containsKey(directory.resolve(file));
            boolean wiped = has.test("tls/etcd/server-ca.crt") && !has.test("db/state.db") && settings.usesOwnEtcd();
            if (has.test("db/etcd/config") || has.test("db/etcd/member") || wiped) {
                copies.sort(Comparator.comparing(Copy::time).reversed());
                return Optional.of(read(host, settings, files, copies));
            }
        }
        return Optional.empty();
    }

    private static RancherServer read(Host host, RancherSettings settings, Map<Path, Instant> files, List<Copy> copies)
            throws InterruptedException {
        Path own = settings.dataDirectory();
        Optional<Path> replaced = copies.stream()
                .map(Copy::path)
                .filter(path -> path.toString().startsWith(own + "-old-"))
                .max(Comparator.naturalOrder());
        return new RancherServer(
                settings,
                HostAddresses.of(host),
                host.files().presentText(own.resolve("name")).orElse("").strip(),
                DataDirectories.on(host).identity(own),
                files,
                copies,
                replaced.isPresent() ? members(DataDirectories.on(host).identity(replaced.get())) : List.of());
    }

    /** With the revisions of its newest copies, and without those that cannot be used. */
    public RancherServer withRevisions(Host host) throws InterruptedException {
        List<Copy> usable = new ArrayList<>();
        for (Copy copy : copies.stream().limit(MAX_READ).toList()) {
            if (copy.isCompressed()) {
                usable.add(copy);
            } else {
                copy.read(host)
                        .ifPresent(read ->
                                usable.add(new Copy(copy.path(), copy.snapshot(), copy.time(), read.revision())));
            }
        }
        return new RancherServer(settings, addresses, name, data, files, usable, beforeReset);
    }

    /** The member list in its newest copy that is not compressed. */
    public List<Member> listedInCopy(Host host) throws InterruptedException {
        Optional<Copy> newest =
                copies.stream().filter(copy -> !copy.isCompressed()).findFirst();
        return newest.isEmpty()
                ? List.of()
                : newest.get().read(host).map(read -> read.cluster().members()).orElse(List.of());
    }

    private static List<Member> members(Optional<StoredIdentity> data) {
        return data.flatMap(StoredIdentity::database)
                .map(database -> database.cluster().members())
                .orElse(List.of());
    }

    /** The member list in its data. */
    public List<Member> listed() {
        return members(data);
    }

    public boolean isAt(Member member) {
        return member.peerHosts().stream().anyMatch(addresses::has);
    }

    /** Whether it was reset, and has not been started since. */
    public boolean awaitsStart() {
        return has("db/reset-flag");
    }

    /** Whether it has a snapshot that was made for a reset. */
    public boolean wasRescued() {
        return files.keySet().stream()
                .anyMatch(file -> String.valueOf(file.getFileName()).startsWith("rescued-"));
    }

    /** @param file below its {@link RancherSettings#directory} */
    public boolean has(String file) {
        return changed(file).isPresent();
    }

    public Optional<Instant> changed(String file) {
        return Optional.ofNullable(files.get(settings.directory().resolve(file)));
    }

    /** Whether a restore on this server has dropped {@code other} from the cluster, and it has neither joined again nor got other data. */
    public boolean hasLeftBehind(RancherServer other) {
        return listed().stream().noneMatch(other::isAt)
                && data.isPresent()
                && beforeReset.stream()
                        .anyMatch(member -> other.isAt(member)
                                && other.data.stream().allMatch(own -> own.memberId() == member.id()));
    }
}
