package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the clocks of all hosts with that of the operator's machine, and so with each other. Members whose clocks differ
 * refuse each other's certificates, and leases expire at the wrong time (etcd issues 9768, 12291). etcd itself warns about
 * differences of one second or more.
 */
public record CheckClocks(String cluster, List<Host> hosts, Clock clock) implements CheckStep {

    private static final Duration WORTH_A_WARNING = Duration.ofSeconds(1);
    public static final Duration TOO_MUCH = Duration.ofMinutes(1);
    static final ShellCommand NOW = ShellCommand.reads("date", "+%s.%N").unremembered();

    public CheckClocks {
        hosts = List.copyOf(hosts);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check clocks", cluster);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Map<String, Duration> ahead = new LinkedHashMap<>();
        for (Host host : hosts) {
            ahead(host).ifPresent(by -> ahead.put(host.name(), by));
        }
        Duration spread = spread(ahead);
        if (allFar(ahead) && spread.compareTo(TOO_MUCH) < 0) {
            return StepState.blocked(
                    "the clock of this machine is wrong: " + describe(ahead),
                    "correct the clock, for example with NTP, because certificates issued now would have wrong dates");
        }
        List<String> far = further(ahead, TOO_MUCH);
        if (!far.isEmpty()) {
            return StepState.blocked(String.join("; ", far), "correct the clocks of these hosts, for example with NTP");
        }
        List<String> warnings = further(ahead, WORTH_A_WARNING);
        hosts.stream()
                .filter(host -> !ahead.containsKey(host.name()))
                .forEach(host -> warnings.add("the clock of %s could not be read".formatted(host.name())));
        return StepState.done(ahead.isEmpty() ? "not checked" : "%d ms apart".formatted(spread.toMillis()), warnings);
    }

    /**
     * How far the clock of {@code host} is ahead, compared with the middle of the request. Empty for a host that cannot be
     * asked, which {@link CheckHost} reports.
     */
    private Optional<Duration> ahead(Host host) throws InterruptedException {
        try {
            Instant asked = clock.instant();
            CommandResult answer = host.run(NOW).orThrow();
            Duration half = Duration.between(asked, clock.instant()).dividedBy(2);
            return Optional.of(beyond(
                    half,
                    Duration.between(asked.plus(half), time(host, answer.text().strip()))));
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    /** The part of {@code by} that is certain: the host may have read its clock at any time during the request. */
    private static Duration beyond(Duration doubt, Duration by) {
        Duration certain = by.abs().minus(doubt);
        if (certain.isNegative()) {
            return Duration.ZERO;
        }
        return by.isNegative() ? certain.negated() : certain;
    }

    private static Instant time(Host host, String text) {
        int dot = text.indexOf('.');
        try {
            return Instant.ofEpochSecond(Long.parseLong(text.substring(0, dot)))
                    .plusNanos(Long.parseLong(text.substring(dot + 1)));
        } catch (NumberFormatException | StringIndexOutOfBoundsException e) {
            throw OperatorException.of(
                    ExitCode.ERROR, "cannot read the clock of %s:  \"%s\"".formatted(host.name(), text));
        }
    }

    private static Duration spread(Map<String, Duration> ahead) {
        Duration first = ahead.values().stream().min(Duration::compareTo).orElse(Duration.ZERO);
        Duration last = ahead.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
        return last.minus(first);
    }

    private static boolean allFar(Map<String, Duration> ahead) {
        return ahead.size() > 1
                && ahead.values().stream().allMatch(each -> each.abs().compareTo(TOO_MUCH) > 0);
    }

    private static List<String> further(Map<String, Duration> ahead, Duration limit) {
        List<String> further = new ArrayList<>();
        ahead.forEach((host, by) -> {
            if (by.abs().compareTo(limit) > 0) {
                further.add("the clock of %s is %s".formatted(host, text(by)));
            }
        });
        return further;
    }

    private static String describe(Map<String, Duration> ahead) {
        return "compared with every host, it is "
                + text(ahead.values().iterator().next().negated());
    }

    private static String text(Duration by) {
        Duration size = by.abs();
        String amount = size.toHours() >= 36 ? Math.round(size.toHours() / 24.0) + " days" : DurationText.seconds(size);
        return amount + (by.isNegative() ? " behind" : " ahead");
    }
}
