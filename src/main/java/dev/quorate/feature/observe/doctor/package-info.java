/**
 * {@code doctor}: lists the findings of a diagnosis, the most serious first, each with its ID and with what to do about it. The checks
 * themselves are in {@code diagnosis.check}.
 */
@NullMarked
package dev.quorate.feature.observe.doctor;

import org.jspecify.annotations.NullMarked;
