/**
 * What an operator can do about a fault. {@link dev.quorate.session.advice.Advice} is an {@link dev.quorate.session.advice.Action},
 * what it loses, and what a person must confirm first. Code decides by these types. Only {@link
 * dev.quorate.session.advice.AdviceText} turns them into words, and only {@link dev.quorate.session.advice.AdviceOrder} decides what
 * comes first.
 */
@NullMarked
package dev.quorate.session.advice;

import org.jspecify.annotations.NullMarked;
