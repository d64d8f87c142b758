/** Members as kubeadm's static pods. kubeadm owns their names, addresses, programs and certificates; Quorate edits only their flags. */
@NullMarked
package dev.quorate.change.runtime.pod;

import org.jspecify.annotations.NullMarked;
