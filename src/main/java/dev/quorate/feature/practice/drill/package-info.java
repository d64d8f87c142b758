/**
 * Drills: a disaster is caused on purpose, the operator repairs it with the usual commands, and the outcome is checked. A new
 * drill is a {@code Disaster} and a line in {@code Drill}.
 *
 * <p>A drill destroys nothing. Data and files are moved aside, only the drill's own keys are deleted or damaged, and SSH is
 * never cut: a lost host is one that the console refuses to connect to. What is left to undo is read from the hosts, not from
 * a journal, because the operator may have repaired any part of it in any way.
 *
 * <p>The commands that repair a cluster know nothing of drills, so they behave as they do in a real disaster.
 */
@NullMarked
package dev.quorate.feature.practice.drill;

import org.jspecify.annotations.NullMarked;
