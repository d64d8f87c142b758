package dev.quorate.model.application;

import java.util.List;
import java.util.Optional;

/**
 * The keys by which an application is recognized.
 *
 * @param usualPrefix where it keeps its keys by default
 * @param markers names below its prefix that identify it under any prefix; one that ends in a slash is a directory. The first is
 *     required, and so is one of the others, if there are any.
 * @param sessions the directory below its prefix in which its running processes keep keys with leases; empty if that can be anywhere
 * @param prefixSuffices whether every key with the usual prefix identifies it
 */
public record KeyShape(String usualPrefix, List<String> markers, String sessions, boolean prefixSuffices) {

    static KeyShape of(String usualPrefix, String... markers) {
        return new KeyShape(usualPrefix, List.of(markers), "", markers.length == 0);
    }

    KeyShape withSessions(String directory) {
        return new KeyShape(usualPrefix, markers, directory, prefixSuffices);
    }

    KeyShape orUsualPrefix() {
        return new KeyShape(usualPrefix, markers, sessions, true);
    }

    /** The prefix below which {@code key} is {@code marker}, including its last slash. */
    static Optional<String> prefixOf(String key, String marker) {
        int start;
        if (marker.endsWith("/")) {
            start = key.lastIndexOf(marker);
        } else {
            start = key.endsWith(marker) ? key.length() - marker.length() : -1;
        }
        return start > 0 && key.charAt(start - 1) == '/' ? Optional.of(key.substring(0, start)) : Optional.empty();
    }
}
