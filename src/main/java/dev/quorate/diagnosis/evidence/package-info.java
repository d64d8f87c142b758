/**
 * What is known about a cluster that may be broken. {@link dev.quorate.diagnosis.evidence.ClusterEvidence} is plain data, so the rules
 * that judge it need no cluster in their tests. A command fills in the parts that it has collected: {@code status} and the prompt
 * only what the endpoints say and this machine's records, {@code recover} and {@code doctor} also the hosts and the data hashes.
 */
@NullMarked
package dev.quorate.diagnosis.evidence;

import org.jspecify.annotations.NullMarked;
