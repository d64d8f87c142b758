/**
 * Judges a {@link dev.quorate.diagnosis.evidence.ClusterEvidence}. {@link dev.quorate.diagnosis.rules.DiagnosisRules} is the one table
 * of rules, which {@code status}, the prompt, {@code doctor} and {@code recover} all run, each on the evidence that it has.
 *
 * <p>A rule makes no request and reads no file. It decides by types, never by the wording of a message.
 */
@NullMarked
package dev.quorate.diagnosis.rules;

import org.jspecify.annotations.NullMarked;
