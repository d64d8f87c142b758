/**
 * The members of a cluster: {@code member …} and {@code move-leader}, with etcdctl's output. Members can be given by name or
 * by ID. At a terminal, the votes before and after a change are shown, and changes that can cost a member must be confirmed.
 */
@NullMarked
package dev.quorate.feature.admin.member;

import org.jspecify.annotations.NullMarked;
