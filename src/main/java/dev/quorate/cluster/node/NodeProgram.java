package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.binary.ProgramChoice;
import java.nio.file.Path;

/** A program that is copied from the operator's machine to a host. */
public record NodeProgram(ProgramChoice source, Path target, FileAccess access) {}
