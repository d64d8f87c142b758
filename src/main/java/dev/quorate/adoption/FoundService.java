package dev.quorate.adoption;

import dev.quorate.base.time.DurationText;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import dev.quorate.model.spec.ServiceSpec.Restart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Turns a unit into a service specification. */
record FoundService(FoundUnit unit, FoundHost host) {

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    ServiceSpec spec() {
        ServiceSpec base = ServiceSpec.DEFAULT;
        return new ServiceSpec(
                ServiceSpec.Manager.SYSTEMD,
                unit.name(),
                unit.file(),
                unit.any("Description").orElse(base.description()),
                unit.words("Documentation"),
                account(),
                new Restart(
                        unit.service("Restart").orElse("no"),
                        unit.service("RestartSec").flatMap(FoundService::delay).orElse(Duration.ofMillis(100)),
                        unit.any("StartLimitIntervalSec").flatMap(FoundService::delay)),
                unit.words("After"),
                openFiles());
    }

    private Account account() {
        Optional<FoundHost.Account> found = host.account();
        return new Account(
                unit.user(),
                unit.service("Group")
                        .or(() -> found.map(FoundHost.Account::group))
                        .orElse(unit.user()),
                found.map(FoundHost.Account::home),
                found.map(FoundHost.Account::shell).orElse(Account.DEFAULT.shell()));
    }

    private OptionalInt openFiles() {
        return unit.service("LimitNOFILE")
                .filter(value -> NUMBER.matcher(value).matches())
                .map(value -> OptionalInt.of(Integer.parseInt(value)))
                .orElseGet(OptionalInt::empty);
    }

    /** Parses a time span as systemd does: a bare number means seconds. */
    private static Optional<Duration> delay(String text) {
        String value = text.replace(" ", "").replace("min", "m").replace("sec", "s");
        if (value.matches("0s?")) {
            return Optional.of(Duration.ZERO);
        }
        return DurationText.period(NUMBER.matcher(value).matches() ? value + "s" : value);
    }

    /** The service of a unit, if its user has the group, home and shell of the given account. */
    static ServiceSpec of(FoundUnit unit, Account wanted) {
        var known = new FoundHost.Account(wanted.group(), wanted.home().orElse(Path.of("/")), wanted.shell());
        return new FoundService(unit, FoundHost.with(Optional.of(known))).spec();
    }
}
