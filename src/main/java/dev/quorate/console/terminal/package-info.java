/**
 * The interactive console, and all code that uses JLine: reading and editing lines, prompt, Tab, colours, questions, Ctrl-C.
 *
 * <p>Some defaults of JLine 4.4.8 are turned off: event expansion (it rewrites {@code hello!!}), the check for grapheme
 * clusters (it waits for terminals that do not answer, and loses what was typed ahead), running {@code infocmp} for
 * terminals that JLine knows, and changing signal handlers (it restores the system's for a moment, in which Ctrl-C ends the
 * program). The JNI provider is used because it starts fastest. Lines run on their own thread, so that Ctrl-C always works.
 * The thread that reads keys makes no network calls.
 */
@NullMarked
package dev.quorate.console.terminal;

import org.jspecify.annotations.NullMarked;
