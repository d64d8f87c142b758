package dev.quorate.cluster.node;

import dev.quorate.kernel.plan.Step;
import java.nio.file.Path;

/** Where the binary is with which new settings of a member are tried. */
public sealed interface TrialProgram {

    record OnHost(Path path) implements TrialProgram {}

    /** It is put at {@code path} for the trial. It is deleted if the trial fails, and otherwise stays there for the member. */
    record Copied(Path path, Step installation) implements TrialProgram {}

    record Unavailable(String reason) implements TrialProgram {}
}
