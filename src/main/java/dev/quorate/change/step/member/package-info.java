/**
 * Steps that change a member or the membership: its configuration and unit, starting and stopping it, its data, its place in
 * the cluster. Steps that could cost the quorum count the votes when they inspect, and again before they act.
 */
@NullMarked
package dev.quorate.change.step.member;

import org.jspecify.annotations.NullMarked;
