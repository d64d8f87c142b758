/**
 * What this machine has recorded about a cluster and cannot see again by inspecting it: revisions, and members that were replaced.
 */
@NullMarked
package dev.quorate.cluster.records;

import org.jspecify.annotations.NullMarked;
