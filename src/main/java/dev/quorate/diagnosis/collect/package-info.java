/**
 * Collects the evidence about a cluster, also if nothing of it answers.
 *
 * <p>{@link dev.quorate.diagnosis.collect.EvidenceCollector} asks all endpoints and all hosts at the same time, and then inspects
 * the members that do not serve: their data directory, why they exited, their configuration and their certificates. Either source
 * is enough: endpoints without a cluster file, or hosts none of whose members runs.
 */
@NullMarked
package dev.quorate.diagnosis.collect;

import org.jspecify.annotations.NullMarked;
