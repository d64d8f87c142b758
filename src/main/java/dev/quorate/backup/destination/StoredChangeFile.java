package dev.quorate.backup.destination;

import java.util.List;
import java.util.stream.Stream;

/**
 * A change file in a destination. It may be there whole, in pieces, or both.
 *
 * @param pieces the offsets at which they begin, in ascending order
 */
public record StoredChangeFile(ChangeFileName name, List<Long> pieces) {

    /** All names that it may have in the destination. The pieces may have been joined since it was listed. */
    List<String> parts() {
        return Stream.concat(Stream.of(name.text()), pieces.stream().map(name::piece))
                .toList();
    }
}
