/**
 * Commands for whole clusters. The cluster file describes what a cluster should be; it is written, listed, shown and checked
 * here. {@code cluster plan} and {@code drift} compare it with the hosts, {@code up} applies it to them, and {@code down}
 * removes the cluster from them.
 *
 * <p>{@code up} is one plan of stages that inspect before they change anything. So running it again continues an
 * interrupted run, and also repairs drift. What cannot be read from the hosts is kept next to the cluster file: the
 * certificates, and which members have joined, since the cluster depends on their data from then on.
 *
 * <p>A member in the file that is not on that record joins the running cluster: it is added as a learner, configured
 * with the membership that the cluster itself reports, and promoted once it has caught up. Members join one at a time.
 * The other members are not changed, except for certificates that contain the names of all members. etcd ignores its
 * initial cluster settings once it has data, and so does the comparison of files.
 *
 * <p>The file that the hosts matched last is recorded too. It shows where members are when their addresses, ports or data
 * directory have changed in the file. Each of them then moves in one step: the others learn its new peer URL, its data is moved,
 * and it is restarted with its new configuration. Until all have moved, certificates contain the former addresses as well.
 *
 * <p>Whether a running member must be restarted is determined on its host, by comparing the process with the files it
 * was started with. A record could miss changes made by another console or by hand.
 */
@NullMarked
package dev.quorate.feature.admin.cluster;

import org.jspecify.annotations.NullMarked;
