/**
 * Commands that inspect and manage many hosts at once over SSH, without a plan: {@code host facts}, {@code host exec},
 * {@code host logs}, {@code host trust}, {@code host copy-key}.
 *
 * <p>An unreachable host does not hide the others: each host has its own result, and the failed ones are named at the end,
 * with a nonzero exit status. The effect of a typed command is unknown, so it needs confirmation unless it is one of the few
 * that certainly only read.
 */
@NullMarked
package dev.quorate.feature.admin.hosts;

import org.jspecify.annotations.NullMarked;
