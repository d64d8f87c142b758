/** Members as systemd units, which Quorate has installed or adopted. */
@NullMarked
package dev.quorate.change.runtime.systemd;

import org.jspecify.annotations.NullMarked;
