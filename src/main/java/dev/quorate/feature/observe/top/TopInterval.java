package dev.quorate.feature.observe.top;

import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.time.Duration;

/** The values that {@code --interval} accepts. */
final class TopInterval {

    private static final Duration MIN_DURATION = Duration.ofMillis(200);

    static final ValueType<Duration> TYPE = ValueType.of("duration", word -> {
        Duration interval = ValueTypes.DURATION.parse(word);
        if (interval.compareTo(MIN_DURATION) < 0) {
            throw new BadValueException("must be at least 200ms");
        }
        return interval;
    });

    private TopInterval() {}
}
