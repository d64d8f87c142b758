/**
 * Creates a cluster file for a cluster that already exists.
 *
 * <p>{@link dev.quorate.change.adoption.MemberInspector} inspects one host: the unit that starts etcd, the files that the unit
 * names, and the certificates that those name. It changes nothing. {@link dev.quorate.change.adoption.Adoption} combines what
 * was found on all hosts into one specification, and reports what that cannot express. Only the PEM headers of keys are read.
 *
 * <p>{@link dev.quorate.change.adoption.MemberFiles} does the same with local files that were written for hosts. What only a
 * host could report is set as for a new cluster.
 *
 * <p>From then on, the cluster is compared with its cluster file by the meaning of its files
 * ({@link dev.quorate.change.adoption.FoundContent}), not by their text, since others wrote them. Its certificates are
 * compared by their properties ({@link dev.quorate.change.adoption.CompareCertificates}), as long as none was issued here.
 */
@NullMarked
package dev.quorate.change.adoption;

import org.jspecify.annotations.NullMarked;
