/**
 * What is known about the applications that keep their data in etcd. {@link dev.quorate.model.application.Application} is the only
 * table of these facts, so that plans, {@code doctor} and exports cannot disagree.
 */
@NullMarked
package dev.quorate.model.application;

import org.jspecify.annotations.NullMarked;
