package dev.quorate.adoption;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds the local copies of certificates that a member's configuration names by their paths on its host. They are next to
 * that configuration, in a directory of the member, or in one for all members.
 *
 * @param localFiles the files that were found
 * @param file the member's file
 * @param name the member's name
 * @param others the names of the members it knows
 */
record LocalCertificates(LocalMemberFiles localFiles, Path file, String name, Set<String> others) {

    /** @param onHost the path in the configuration */
    Optional<Path> of(Path onHost) {
        Path beside = file.resolveSibling(String.valueOf(onHost.getFileName()));
        if (Files.isRegularFile(beside)) {
            return Optional.of(beside);
        }
        return localFiles.certificates().stream()
                .filter(place -> place.getFileName().equals(onHost.getFileName()))
                .filter(place -> !isOfAnother(place))
                .max(Comparator.comparing((Path place) -> below(place).anyMatch(name::equals))
                        .thenComparingInt(this::shared)
                        .thenComparing(place -> directory(place).equals(directory(onHost))));
    }

    private boolean isOfAnother(Path place) {
        boolean besideAnother = Stream.concat(
                        localFiles.configurations().keySet().stream(), localFiles.units().keySet().stream())
                .map(Path::getParent)
                .anyMatch(directory -> place.startsWith(directory) && !file.startsWith(directory));
        return besideAnother
                || below(place).anyMatch(directory -> !directory.equals(name) && others.contains(directory));
    }

    /** The directories above {@code place}, without those it shares with the member's file. */
    private Stream<String> below(Path place) {
        Path rest = place.getRoot() == null ? place : place.getRoot().relativize(place);
        return StreamSupport.stream(rest.spliterator(), false)
                .limit(rest.getNameCount() - 1)
                .skip(shared(place))
                .map(Path::toString);
    }

    /** How many of its first directories {@code place} shares with the member's file. */
    private int shared(Path place) {
        int max = Math.min(place.getNameCount(), file.getNameCount()) - 1;
        int shared = 0;
        while (shared < max && place.getName(shared).equals(file.getName(shared))) {
            shared++;
        }
        return shared;
    }

    private static String directory(Path path) {
        Path parent = path.getParent();
        return parent == null ? "" : String.valueOf(parent.getFileName());
    }
}
