package dev.quorate.cluster.node;

import java.nio.file.Path;
import java.util.List;

/**
 * Files on a host that would configure a member in another form than its own. They are moved aside.
 *
 * @param mark a timestamp, appended to the new names of the files
 */
public record OtherForms(List<Path> paths, String mark) {

    public static final OtherForms NONE = new OtherForms(List.of(), "");

    public OtherForms {
        paths = List.copyOf(paths);
    }
}
