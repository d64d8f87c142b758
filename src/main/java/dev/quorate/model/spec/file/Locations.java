package dev.quorate.model.spec.file;

import dev.quorate.kernel.finding.Position;
import java.util.Map;

/**
 * The positions of the settings in a file.
 *
 * @param positions by path, such as {@code members[0].address}
 */
public record Locations(Map<String, Position> positions) {

    /** The locations of a cluster that was not read from a file. */
    public static final Locations NONE = new Locations(Map.of());

    public Locations {
        positions = Map.copyOf(positions);
    }

    /** Whether the file has a setting at {@code path}. */
    public boolean has(String path) {
        return positions.containsKey(path);
    }

    /** The position of {@code path}; if it is not set, that of the section it belongs to. */
    public Position of(String path) {
        Position exact = positions.get(path);
        if (exact != null) {
            return exact;
        }
        int cut = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
        return cut < 0 ? Position.START : of(path.substring(0, cut));
    }
}
