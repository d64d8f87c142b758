/** The etcd of k3s and RKE2. These systems write all its files and manage its member list, so Quorate only reads. */
@NullMarked
package dev.quorate.change.runtime.rancher;

import org.jspecify.annotations.NullMarked;
