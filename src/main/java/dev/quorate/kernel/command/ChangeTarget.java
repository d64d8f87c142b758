package dev.quorate.kernel.command;

import java.util.List;

/** The cluster that a line changes. If that cluster is protected, the line must be confirmed. */
public sealed interface ChangeTarget {

    /** The cluster in use. */
    record InUse() implements ChangeTarget {}

    /** The cluster called {@code name}, whichever one is in use. */
    record Named(String name) implements ChangeTarget {}

    /** The cluster at {@code endpoints}. */
    record Reached(List<String> endpoints) implements ChangeTarget {
        public Reached {
            endpoints = List.copyOf(endpoints);
        }
    }
}
