/** The part of the evidence that the routine checks judge: metrics, certificates, backups, and how the hosts differ from the cluster file. */
@NullMarked
package dev.quorate.diagnosis.reading;

import org.jspecify.annotations.NullMarked;
