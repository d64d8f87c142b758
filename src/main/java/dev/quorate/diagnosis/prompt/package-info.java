/**
 * The short diagnosis that the prompt and the conditions of scripts use.
 */
@NullMarked
package dev.quorate.diagnosis.prompt;

import org.jspecify.annotations.NullMarked;
