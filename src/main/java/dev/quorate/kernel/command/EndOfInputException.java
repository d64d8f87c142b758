package dev.quorate.kernel.command;

/**
 * Standard input ended, but more was expected. Callers that know what was expected report it; otherwise the message is
 * a general one.
 */
public final class EndOfInputException extends RuntimeException {}
