/**
 * {@code recover}: says what is wrong with a cluster, also if nothing of it answers, and which one command repairs it at what
 * cost. It changes nothing.
 *
 * <p>{@link dev.quorate.feature.rescue.recover.EvidenceCollector} asks all endpoints and all hosts at the same time, and then looks closer at
 * the members that do not serve: their data directory, why they ended, their configuration and their certificates.
 * {@link dev.quorate.change.diagnosis.DiagnosisRules} judges that evidence. Either source is enough: endpoints without a cluster
 * file, or hosts none of whose members runs.
 */
@NullMarked
package dev.quorate.feature.rescue.recover;

import org.jspecify.annotations.NullMarked;
