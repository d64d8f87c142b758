package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the operator requests of a sandbox. Values that are left out match any existing sandbox, and are defaults for a new
 * one.
 */
record SandboxRequest(Optional<Integer> members, Optional<EtcdVersion> version) {

    private static final int DEFAULT_MEMBERS = 3;
    private static final int MAX_MEMBERS = 9;

    SandboxRequest {
        members.ifPresent(SandboxRequest::requirePossible);
    }

    private static void requirePossible(int count) {
        if (count < 1 || count > MAX_MEMBERS) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "a sandbox must have 1 to " + MAX_MEMBERS + " members, not " + count,
                    "choose 3 or 5 for a typical cluster");
        }
    }

    private static String members(int count) {
        return count == 1 ? "1 member" : count + " members";
    }

    int size() {
        return members.orElse(DEFAULT_MEMBERS);
    }

    /** Rejects a request that does not match the existing sandbox, whose cluster file is {@code file}. */
    void requireMatch(ClusterSpec present, Path file) {
        int size = present.members().size();
        EtcdVersion running = present.etcd().version();
        List<String> differences = new ArrayList<>();
        members.filter(count -> count != size)
                .ifPresent(count -> differences.add("has " + members(size) + ", not " + count));
        version.filter(wanted -> !wanted.equals(running))
                .ifPresent(wanted -> differences.add("runs etcd " + running + ", not " + wanted));
        if (!differences.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the sandbox " + String.join(" and ", differences),
                    "edit %s and run 'cluster up sandbox', or delete the sandbox first: sandbox down --purge"
                            .formatted(file));
        }
    }
}
