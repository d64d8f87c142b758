/** What {@code doctor} has found out about a cluster: values without judgement, which tests can build by hand. */
@NullMarked
package dev.quorate.feature.observe.doctor.reading;

import org.jspecify.annotations.NullMarked;
