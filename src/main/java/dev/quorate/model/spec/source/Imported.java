package dev.quorate.model.spec.source;

import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/**
 * Members found in another tool's data.
 *
 * @param mistakes what was left out and why, one line each
 */
public record Imported(List<NodeSpec> members, List<String> mistakes) {

    public Imported {
        members = List.copyOf(members);
        mistakes = List.copyOf(mistakes);
    }
}
