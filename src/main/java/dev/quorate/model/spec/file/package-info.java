/**
 * The cluster file: YAML that people edit. Reading it reports all faults at once, each with its line and column. Writing it
 * adds comments, and later changes are made in place, so that comments are kept.
 *
 * <p>{@link dev.quorate.model.spec.file.ClusterFile} is the entry point. SnakeYAML parses the nodes and their positions. Each setting is declared
 * once, as a {@code FileKey} below {@code ClusterKeys}. Reading, writing, sharing and the reference page follow from that declaration.
 * Invalid UTF-8 and characters that YAML forbids are read as {@code U+FFFD}: they usually occur only in comments, and should
 * not hide other faults.
 */
@NullMarked
package dev.quorate.model.spec.file;

import org.jspecify.annotations.NullMarked;
