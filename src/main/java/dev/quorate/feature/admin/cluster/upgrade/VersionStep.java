package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the step from one minor version to the next, up or down.
 *
 * @param from a minor version: {@code 3.5}
 * @param to a minor version
 * @param needed the first release of {@code from} that can take the step
 * @param advised the first release of {@code from} that should take the step
 * @param changes what is different afterwards
 * @param log why members must not start from log entries that they wrote before {@code from}; empty if they may
 */
record VersionStep(String from, String to, Floor needed, Floor advised, List<String> changes, Optional<String> log) {

    /** The oldest release that members must or should run before the step, and what can happen with older ones. */
    record Floor(EtcdVersion release, String reason) {}

    VersionStep {
        changes = List.copyOf(changes);
    }
}
