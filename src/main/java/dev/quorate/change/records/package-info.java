/** The steps that check and write what is recorded about a cluster and its unfinished operation. */
@NullMarked
package dev.quorate.change.records;

import org.jspecify.annotations.NullMarked;
