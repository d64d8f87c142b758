package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.change.node.Node;
import java.nio.file.Path;
import java.util.List;

/**
 * Moves files of a member aside: to a new name in the same directory, so that they stay in their file system, and accessible
 * only to root. Their owner may be removed later, and the next account with the same id would then own them. Files of the
 * user who runs the console keep their owner.
 *
 * @param mark a timestamp, appended to the new name
 */
public record Parking(Node node, String mark) {

    private static final String SIGN = ".parked-";
    private static final String GIVE = "chown -hR root:root -- \"$1\" && chmod u+rwX,go= -- \"$1\"";

    private Path place(Path path) {
        return path.resolveSibling(path.getFileName() + SIGN + mark);
    }

    static boolean isParked(String name) {
        return name.contains(SIGN);
    }

    /** The changes as a plan shows them. */
    public List<String> changes(Path path) {
        Path place = place(path);
        String rename = "rename " + path + " to " + place;
        return node.owner().isPresent()
                ? List.of(rename, "chown -R root:root " + place + ", for root alone")
                : List.of(rename);
    }

    /** The note to show afterwards. */
    public String note(Path path) {
        return path + " was moved to " + place(path) + (node.owner().isPresent() ? ", which is root's alone" : "");
    }

    public void move(Path path) throws InterruptedException {
        Path place = place(path);
        node.host().files().rename(path, place);
        if (node.owner().isPresent()) {
            node.host().run(giving(place)).orThrow();
        }
    }

    public static ShellCommand giving(Path place) {
        return ShellCommand.changes("sh", "-c", GIVE, "give", place);
    }
}
