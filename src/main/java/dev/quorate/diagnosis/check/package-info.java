/**
 * The routine checks, most of which follow the alerts that etcd ships for Prometheus. A check makes no request. It declares its inputs,
 * so that a missing reading makes it unknown instead of passed.
 */
@NullMarked
package dev.quorate.diagnosis.check;

import org.jspecify.annotations.NullMarked;
