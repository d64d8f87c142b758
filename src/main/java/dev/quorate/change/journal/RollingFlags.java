package dev.quorate.change.journal;

import dev.quorate.change.step.member.RestartRules;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.time.Duration;

/** The flags for restarting members one after another. */
public final class RollingFlags {

    public static final Flag<Boolean> OUTAGE =
            Flag.bool("allow-outage", "allows a restart even if the cluster has no quorum until the member is back");
    public static final Flag<Duration> SOAK = Flag.value(
            "soak",
            ValueTypes.DURATION,
            Duration.ofSeconds(5),
            "how long the leader must stay the same before the next member is restarted");

    private RollingFlags() {}

    public static RestartRules rules(Values values) {
        return new RestartRules(values.get(OUTAGE), values.get(SOAK));
    }
}
