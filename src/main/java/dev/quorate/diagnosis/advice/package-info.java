/**
 * What an operator can do about a fault. {@link dev.quorate.diagnosis.advice.Advice} is an {@link dev.quorate.diagnosis.advice.Action},
 * what it loses, and what a person must confirm first. Code decides by these types. Only {@link
 * dev.quorate.diagnosis.advice.AdviceText} turns them into words, and only {@link dev.quorate.diagnosis.advice.AdviceOrder} decides what
 * comes first.
 */
@NullMarked
package dev.quorate.diagnosis.advice;

import org.jspecify.annotations.NullMarked;
