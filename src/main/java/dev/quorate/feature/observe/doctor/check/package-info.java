/**
 * The checks of {@code doctor}. To add one, implement {@code DoctorCheck} here and list it in {@code DoctorChecks}.
 *
 * <p>The limits are those of the Prometheus alerts that come with etcd ({@code contrib/mixin}), without the time that an
 * alert waits before it is raised. A critical alert is a blocker. The stricter limits of etcd's hardware guide give notes.
 */
@NullMarked
package dev.quorate.feature.observe.doctor.check;

import org.jspecify.annotations.NullMarked;
