/**
 * Steps that change a member or the membership: its configuration and unit, starting and stopping it, its data, its place in
 * the cluster. Steps that could cost the quorum count the votes when they inspect, and again before they act.
 *
 * <p>A member is not started with a copy of another member's data. It is not restarted if its unit deletes the data, or removes
 * the member, when etcd starts or stops. A member whose data differs is taken out of service only if a majority of the members
 * has the same data.
 */
@NullMarked
package dev.quorate.change.step.member;

import org.jspecify.annotations.NullMarked;
