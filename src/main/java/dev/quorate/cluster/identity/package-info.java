/**
 * What a cluster was: its ID, its members, its revision, and what recoveries have left behind. The record is kept here and on
 * every host, so that an operator with another home knows it too, and outside the data directory, so that it outlives the data.
 */
@NullMarked
package dev.quorate.cluster.identity;

import org.jspecify.annotations.NullMarked;
