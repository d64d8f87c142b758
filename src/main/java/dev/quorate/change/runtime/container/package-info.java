/** Members in Docker or Podman containers. Their owner defines them; Quorate only starts and stops them, and works on their volumes. */
@NullMarked
package dev.quorate.change.runtime.container;

import org.jspecify.annotations.NullMarked;
