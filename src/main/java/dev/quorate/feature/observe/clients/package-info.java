/** The command {@code clients}, which shows who uses a cluster, and says what it cannot see. */
@NullMarked
package dev.quorate.feature.observe.clients;

import org.jspecify.annotations.NullMarked;
