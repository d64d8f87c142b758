package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.environment.UserHome;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds etcd on the local machine, and fetches it if there is none. */
public final class EtcdBinaries {

    private final Host host;
    private final EtcdCache cache;
    private final Path versions;
    private final List<Path> searchPath;
    private final BundledFetch script;

    /**
     * @param host the local machine
     * @param environment the environment variables; {@code PATH}, {@code HOME}, {@code QUORATE_CACHE} and {@code QUORATE_ETCD_RELEASES} are used
     */
    public EtcdBinaries(Host host, Map<String, String> environment) {
        this(host, environment, ReleasePlatform.HERE);
    }

    EtcdBinaries(Host host, Map<String, String> environment, ReleasePlatform here) {
        this.host = host;
        this.cache = new EtcdCache(cacheOf(environment), here);
        this.versions = cache.local().getFirst();
        this.searchPath = searchPathOf(environment);
        this.script = new BundledFetch(host, environment.getOrDefault("QUORATE_ETCD_RELEASES", ""));
    }

    private static Path cacheOf(Map<String, String> environment) {
        String chosen = environment.getOrDefault("QUORATE_CACHE", "");
        return chosen.isEmpty() ? UserHome.of(environment).resolve(".cache/quorate") : Path.of(chosen);
    }

    private static List<Path> searchPathOf(Map<String, String> environment) {
        List<Path> directories = new ArrayList<>();
        for (String directory : environment.getOrDefault("PATH", "").split(":")) {
            if (directory.startsWith("/") && !isClosed(Path.of(directory))) {
                directories.add(Path.of(directory));
            }
        }
        return directories;
    }

    /** Whether this user may not search {@code directory}, as with root's directories after {@code su}. Shells skip those too. */
    private static boolean isClosed(Path directory) {
        return !Files.isExecutable(directory) && !Files.notExists(directory);
    }

    /** Finds an existing etcd: the newest in the cache or the first on {@code PATH}, whichever is newer. Changes nothing. */
    public Optional<InstalledEtcd> find(Optional<EtcdVersion> wanted) throws InterruptedException {
        List<Path> cached = cachedVersions().stream()
                .filter(version -> wanted.map(version::equals).orElse(true))
                .map(this::place)
                .toList();
        return Stream.of(first(cached, wanted), first(searchPath, wanted))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(InstalledEtcd::version));
    }

    private Optional<InstalledEtcd> first(List<Path> directories, Optional<EtcdVersion> wanted)
            throws InterruptedException {
        for (Path directory : directories) {
            Optional<InstalledEtcd> program = programIn(directory, wanted);
            if (program.isPresent()) {
                return program;
            }
        }
        return Optional.empty();
    }

    /** The directories that may contain etcd: those on {@code PATH}, then the versions in the cache, the newest first. */
    public List<Path> directories() throws InterruptedException {
        List<Path> directories = new ArrayList<>(searchPath);
        cachedVersions().forEach(version -> directories.add(place(version)));
        return directories;
    }

    private List<EtcdVersion> cachedVersions() throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (Path directory : cache.local()) {
            try {
                names.addAll(host.files().list(directory));
            } catch (OperatorException e) { // it may be in the closed home of another user
                Tolerated.failure("list the cache", e);
            }
        }
        return names.stream()
                .distinct()
                .flatMap(name -> EtcdVersion.parse(name).stream())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private Optional<InstalledEtcd> programIn(Path directory, Optional<EtcdVersion> wanted)
            throws InterruptedException {
        Path etcd = directory.resolve("etcd");
        return EtcdProgram.versionAt(host, etcd)
                .filter(version -> wanted.map(version::equals).orElse(true))
                .map(version -> new InstalledEtcd(etcd, version));
    }

    /** The cache directory of {@code version} for this machine, which may not exist yet. */
    public Path place(EtcdVersion version) {
        return cache.place(version, cache.here());
    }

    /** The cache directory of {@code version} for hosts of {@code architecture}, as releases name it. */
    public Path place(EtcdVersion version, String architecture) {
        return cache.place(version, ReleasePlatform.linux(architecture));
    }

    /** The directory that a release archive is unpacked to. */
    public Path unpacked(Path archive) {
        return cache.root().resolve("unpacked").resolve(archive.getFileName() + "-" + lastChange(archive));
    }

    /** Part of the directory name, so that an archive that was replaced is unpacked again. */
    private static long lastChange(Path archive) {
        return archive.toFile().lastModified();
    }

    /** The directory for programs that were compressed for sending to hosts. */
    public Path packed() {
        return cache.root().resolve("packed");
    }

    /** {@code version} for Linux hosts of {@code architecture}. The steps of a plan share the result. */
    public HostRelease release(EtcdVersion version, String architecture) {
        return new HostRelease(cache, script, version, ReleasePlatform.linux(architecture));
    }

    /** The newest release of the minor version of {@code version} that can be downloaded. */
    public static Optional<EtcdVersion> releaseOf(EtcdVersion version) {
        return BundledFetch.VERSIONS.stream()
                .filter(release -> release.minorVersion().equals(version.minorVersion()))
                .findFirst();
    }

    /** Says what would be downloaded, from where and to where; empty if this machine has the etcd that is wanted. */
    public Optional<String> download(Optional<EtcdVersion> wanted) throws InterruptedException {
        if (find(wanted).isPresent()) {
            return Optional.empty();
        }
        String others = wanted.isPresent()
                ? "If that fails, Quorate uses the Debian package of this version, or builds etcd if Go is"
                        + " installed."
                : "If that fails, Quorate tries older releases, and then packages from the Debian archive.";
        return Optional.of("etcd " + wanted.orElse(BundledFetch.VERSIONS.getFirst()) + " will be downloaded from "
                + script.shownSource() + " into " + versions + ". " + others);
    }

    /**
     * Fetches an etcd for this machine into the cache.
     *
     * @param notes is told if any version will do, and the newest could not be had
     * @throws OperatorException giving each reason once
     */
    public InstalledEtcd obtain(Optional<EtcdVersion> wanted, Consumer<String> notes) throws InterruptedException {
        List<String> complaints = new ArrayList<>();
        BundledFetch.Effort effort = wanted.isPresent() ? BundledFetch.Effort.ANY : BundledFetch.Effort.DOWNLOAD;
        for (EtcdVersion version : wanted.map(List::of).orElse(BundledFetch.VERSIONS)) {
            BundledFetch.Outcome outcome = script.fetch(version, cache.here(), place(version), effort);
            Optional<InstalledEtcd> program = find(Optional.of(version));
            if (program.isPresent()) {
                if (!complaints.isEmpty()) {
                    notes.accept("warning: using the older etcd %s, because %s is not available: %s"
                            .formatted(version, BundledFetch.VERSIONS.getFirst(), complaints.getFirst()));
                }
                return program.get();
            }
            complaints.add(
                    outcome.succeeded() ? place(version) + "/etcd does not run on this machine" : outcome.reasons());
        }
        String what = "etcd" + wanted.map(version -> " " + version).orElse("") + " was not found on PATH or in "
                + versions + ", and the download failed: " + BundledFetch.eachOnce(complaints);
        throw OperatorException.of(
                ExitCode.ERROR,
                what,
                Hint.fix("install etcd on PATH or as " + versions + "/VERSION/etcd")
                        .plus(", then ", Hint.repeat("try again")));
    }
}
