package dev.quorate.format.salvage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a {@link PartialDatabase} gets all but its keys.
 *
 * @param own those of the member, and those of other files to which its log connects; newest first
 * @param unconnected those of other files, whose index may be from before a restore. They only replace a bucket that is lost
 */
record BucketSources(List<BucketDirectory> own, List<BucketDirectory> unconnected) {

    Optional<BucketDirectory> newestWith(String bucket) {
        return Stream.concat(own.stream(), unconnected.stream())
                .filter(directory -> directory.bucket(bucket).isPresent())
                .findFirst();
    }
}
