/**
 * {@code kv export} and {@code kv import}. A key file is one JSON object or YAML mapping from keys to values, so that people can
 * read it, edit it and compare it in Git. It has no revisions, because they mean nothing in another cluster. It has
 * the IDs of leases, so that an import does not make a temporary key permanent.
 *
 * <p>An import reads and sorts the whole file before it compares or writes anything. Large files are sorted in temporary files, so
 * memory use does not depend on the number of keys.
 *
 * <p>An import writes up to 100 keys in each transaction, or one object of Kubernetes.
 */
@NullMarked
package dev.quorate.feature.data.kv.file;

import org.jspecify.annotations.NullMarked;
