package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.EtcdSpec.Source;
import dev.quorate.model.spec.file.ClusterText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sets another version of etcd in a cluster file. */
record VersionedFile(KnownCluster cluster) {

    /**
     * Returns the cluster with {@code version}. If its programs come from a path on this machine that contains the old
     * version, the path is changed to the new one. Programs that were adopted are replaced by those of the release.
     *
     * @throws OperatorException if the path does not contain the old version, or the file has an option that the new version
     *     does not support
     */
    KnownCluster with(EtcdVersion version) {
        String old = cluster.spec().etcd().version().toString();
        if (old.equals(version.toString())) {
            return cluster;
        }
        if (cluster.clusterDirectory().isAdopted() && cluster.spec().etcd().source() instanceof Source.Present) {
            return cluster.with(text -> withVersion(text, version)
                    .with("etcd", "source", "release")
                    .with("etcd", "directory", cluster.spec().etcd().directory().toString()));
        }
        if (!(cluster.spec().etcd().source() instanceof Source.File(var path))) {
            return cluster.with(text -> withVersion(text, version));
        }
        Optional<Source.File> source = sourceOf(version);
        if (source.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file installs etcd from %s, so the location of version %s is unknown"
                            .formatted(path, version),
                    Hint.fix("in the etcd section of the cluster file, write version: %s and the path of that version"
                                    .formatted(version))
                            .thenRepeat());
        }
        return cluster.with(text -> withVersion(text, version)
                .with("etcd", "source", source.get().path().toString()));
    }

    /**
     * {@code versions} as this machine can install them. Nothing is downloaded if the programs come from a path, so each version on the way
     * becomes the newest patch release that is there.
     *
     * @throws OperatorException if one is missing, so that the cluster is not left at a version in between
     */
    List<EtcdVersion> available(List<EtcdVersion> versions) {
        return versions.stream()
                .map(version -> newestPresent(version, version.equals(versions.getLast()) ? version.patch() : 0))
                .toList();
    }

    /** The release that {@code word} names. For a minor version such as {@code 3.6}, the newest one that this machine can install. */
    EtcdVersion release(String word) {
        EtcdVersion named = UpgradePath.version(word);
        return EtcdVersion.parse(word).or(() -> findPresent(named, 0)).orElse(named);
    }

    /** @throws OperatorException if no release from {@code oldestPatch} to {@code wanted} can be installed */
    EtcdVersion newestPresent(EtcdVersion wanted, int oldestPatch) {
        return findPresent(wanted, oldestPatch).orElseThrow(() -> missing(wanted));
    }

    private Optional<EtcdVersion> findPresent(EtcdVersion wanted, int oldestPatch) {
        return IntStream.iterate(wanted.patch(), patch -> patch >= oldestPatch, patch -> patch - 1)
                .mapToObj(patch -> new EtcdVersion(wanted.major(), wanted.minor(), patch))
                .filter(version -> sourceOf(version).map(VersionedFile::exists).orElse(true))
                .findFirst();
    }

    private OperatorException missing(EtcdVersion wanted) {
        return OperatorException.of(
                ExitCode.ERROR,
                "etcd %s would be installed from %s, which does not exist on this machine"
                        .formatted(wanted, sourceOf(wanted).orElseThrow().path()),
                Hint.fix("put that version there, or set etcd.source to release in the cluster file")
                        .thenRepeat());
    }

    /** Empty unless the programs come from a path that contains their version. */
    private Optional<Source.File> sourceOf(EtcdVersion version) {
        String old = cluster.spec().etcd().version().toString();
        return cluster.spec().etcd().source() instanceof Source.File(Path path)
                        && path.toString().contains(old)
                ? Optional.of(new Source.File(Path.of(path.toString().replace(old, version.toString()))))
                : Optional.empty();
    }

    private static boolean exists(Source.File source) {
        return EtcdSource.ARCHITECTURES.stream().map(source::of).anyMatch(Files::exists);
    }

    /** The cluster with the edits of the files that a change of version writes, because the new version may need other options. */
    KnownCluster withEdits() {
        return cluster.draft()
                .take(path -> Stream.of("etcd", "configuration", "service").anyMatch(path::isIn)
                        || (path.isTuning()
                                && path.member().flatMap(cluster.spec()::member).isPresent()));
    }

    private static ClusterText withVersion(ClusterText text, EtcdVersion version) {
        return text.with("etcd", "version", version.toString());
    }
}
