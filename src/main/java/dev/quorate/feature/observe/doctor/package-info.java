/**
 * {@code doctor}: finds problems of a running cluster, and lists them worst first, each with what to do about it.
 *
 * <p>{@link dev.quorate.feature.observe.doctor.Examination} queries all members at the same time, and reads their metrics twice, so that
 * rates are current and not averages since the members started. In between, it inspects their hosts if the cluster has a
 * file. The result, in {@code doctor.reading}, is the only input of the checks in {@code doctor.check}.
 *
 * <p>Each check is listed with a stable ID and with the readings that it depends on. If one of those is missing, the check is
 * reported as unknown, so a check itself only has to judge the readings that it gets.
 */
@NullMarked
package dev.quorate.feature.observe.doctor;

import org.jspecify.annotations.NullMarked;
