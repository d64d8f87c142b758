package dev.quorate.console.terminal;

import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineHints;

/**
 * Assistance while a line is typed.
 *
 * @param completion proposes words at Tab
 * @param hints are shown without being requested
 * @param fence catches errors in the other two
 */
public record LineAssistance(LineCompletion completion, LineHints hints, Fence fence) {}
