/**
 * What the rules make of the evidence: a condition with its causes, and what could not be checked.
 */
@NullMarked
package dev.quorate.diagnosis.result;

import org.jspecify.annotations.NullMarked;
