/**
 * Compares, restores and undoes changes to keys. {@link dev.quorate.session.undo.KeyChanges} compares two states of a range key by
 * key; each can come from the cluster's history or from a snapshot. {@link dev.quorate.session.undo.KeyRestore} changes keys from
 * one state to the other: it shows what would change, asks for confirmation, and does not overwrite keys that somebody else
 * has changed in the meantime.
 *
 * <p>{@link dev.quorate.session.undo.UndoJournal} records the revisions of the operator's own writes. The previous values are in
 * etcd's history, at the revision before the write, until that is compacted. So a write needs no additional request. Only the values of
 * deleted keys can be stored on this machine, in an {@code UndoFile}.
 */
@NullMarked
package dev.quorate.session.undo;

import org.jspecify.annotations.NullMarked;
