/**
 * Reads the file format of bbolt, etcd's database, as far as snapshots need it: pages, buckets, and checks of their
 * structure.
 *
 * <p>Pages are read one by one and never memory-mapped. So memory use stays low whatever the file contains, and a file that
 * shrinks while it is read causes an ordinary error. There is no Java library for this format. It is defined by
 * go.etcd.io/bbolt ({@code page.go}, {@code bucket.go}, {@code db.go}): little-endian, unchanged since 2014.
 */
@NullMarked
package dev.quorate.format.bolt;

import org.jspecify.annotations.NullMarked;
