/**
 * The first stage of a diagnosis: turns evidence into problems.
 *
 * <p>A detector is a function of the evidence alone. It makes no request, reads no file, and sees no other detector's result. Its
 * position in the {@link dev.quorate.diagnosis.detect.Ladder} decides whether it gives the repair. A problem names its repair, but only
 * the plan asks for it. {@link dev.quorate.diagnosis.detect.Explanations} only add text.
 */
@NullMarked
package dev.quorate.diagnosis.detect;

import org.jspecify.annotations.NullMarked;
