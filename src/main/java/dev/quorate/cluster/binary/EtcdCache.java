package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Says where the cache keeps each build of etcd.
 *
 * @param here the platform of this machine
 */
record EtcdCache(Path root, ReleasePlatform here) {

    /** The directories with the versions for this machine. Downloads go to the first. */
    List<Path> local() {
        return here.isLinux() ? List.of(plain()) : List.of(root.resolve("etcd-" + here.system()), plain());
    }

    /** The directory with the preferred build. It may not exist yet. */
    Path place(EtcdVersion version, ReleasePlatform platform) {
        Path official = official(version, platform);
        return Files.exists(official.resolve("etcd")) ? official : entry(version, platform);
    }

    Path official(EtcdVersion version, ReleasePlatform platform) {
        return entry(version, platform).resolve(EtcdBuild.OFFICIAL_DIRECTORY);
    }

    private Path entry(EtcdVersion version, ReleasePlatform platform) {
        Path plain = plain().resolve(version.toString());
        // On a Mac, earlier releases of Quorate kept the builds for both systems there.
        boolean sameSystem =
                here.isLinux() || (Files.exists(plain) && EtcdBuild.isForLinux(plain) == platform.isLinux());
        if (sameSystem && platform.architecture().equals(here.architecture())) {
            return plain;
        }
        return root.resolve("etcd-" + (platform.isLinux() ? platform.architecture() : platform.system()))
                .resolve(version.toString());
    }

    private Path plain() {
        return root.resolve("etcd");
    }
}
