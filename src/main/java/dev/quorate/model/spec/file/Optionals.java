package dev.quorate.model.spec.file;

import java.util.Optional;
import java.util.OptionalInt;

/** Converts an optional {@code Integer} to an {@code OptionalInt}. */
final class Optionals {

    private Optionals() {}

    static OptionalInt number(Optional<Integer> value) {
        return value.map(OptionalInt::of).orElseGet(OptionalInt::empty);
    }
}
