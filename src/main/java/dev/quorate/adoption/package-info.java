/**
 * Creates a cluster file for a cluster that already exists.
 *
 * <p>{@link dev.quorate.adoption.MemberInspector} inspects one host: the unit that starts etcd, the files that the unit
 * names, and the certificates that those name. It changes nothing. {@link dev.quorate.adoption.Adoption} combines what
 * was found on all hosts into one specification, with settings for each member where the hosts differ. Only the PEM headers of keys are
 * read. {@link dev.quorate.adoption.RoundTrip} compares the result with every host, and marks a member as not managed if
 * the specification does not reproduce it. If a host could not be read, or an earlier release wrote the cluster file, {@link
 * dev.quorate.adoption.CheckAdoption} makes that comparison before a plan writes to the host.
 *
 * <p>Without an answer from etcd, the {@link dev.quorate.adoption.Roster} matches hosts with the member list in their data. {@link
 * dev.quorate.adoption.Corrections} replaces URLs that cannot work, so that a repair can take the specification as its goal.
 *
 * <p>{@link dev.quorate.adoption.MemberFiles} does the same with local files that were written for hosts. What only a
 * host could report is set as for a new cluster.
 *
 * <p>From then on, the cluster is compared with its cluster file by the meaning of its files
 * ({@link dev.quorate.adoption.FoundContent}), not by their text, since others wrote them. Its certificates are
 * compared by their properties ({@link dev.quorate.adoption.CompareCertificates}), as long as none was issued here.
 */
@NullMarked
package dev.quorate.adoption;

import org.jspecify.annotations.NullMarked;
