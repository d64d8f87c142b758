package dev.quorate.session;

import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.ValueTypes;
import java.time.Duration;

/** Parses the timeouts for the network, from one millisecond to one year. */
final class Timing {

    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    private Timing() {}

    /** Also accepts zero, which etcdctl takes for no limit of its own. */
    static Duration parseOrZero(String word) throws BadValueException {
        return ValueTypes.DURATION.parser().parse(word).isZero() ? Duration.ZERO : parse(word);
    }

    static Duration parse(String word) throws BadValueException {
        Duration time = ValueTypes.DURATION.parser().parse(word);
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
            throw new BadValueException("must be from 1ms to 8760h");
        }
        return time;
    }
}
