/**
 * The checks of {@code doctor}. To add one, add a class here that implements {@code DoctorCheck}; no list needs to know it.
 *
 * <p>The limits are those of the Prometheus alerts that come with etcd ({@code contrib/mixin}), without the time that an
 * alert waits before it is raised. A critical alert is a blocker. The stricter limits of etcd's hardware guide give notes.
 */
@NullMarked
package dev.quorate.feature.observe.doctor.check;

import org.jspecify.annotations.NullMarked;
