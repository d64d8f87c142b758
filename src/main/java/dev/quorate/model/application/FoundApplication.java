package dev.quorate.model.application;

/**
 * An application whose keys were found.
 *
 * @param prefix of its keys, with the last slash; for Patroni, that of one of its clusters: {@code /service/main/}. It is text from
 *     outside, and may contain any character
 */
public record FoundApplication(Application application, String prefix) {}
