/** Steps that issue a cluster's certificates and copy them to its hosts. */
@NullMarked
package dev.quorate.change.step.certificate;

import org.jspecify.annotations.NullMarked;
