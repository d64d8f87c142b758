/**
 * Formats what etcd's answers have in common: the response header, a key with its value, and a range of them.
 *
 * <p>Field names and their order are those of etcd's protobuf messages in etcdctl's JSON and fields formats, defined
 * once for all features.
 */
@NullMarked
package dev.quorate.session.view;

import org.jspecify.annotations.NullMarked;
