package dev.quorate.testing.fuzz;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What {@code scripts/dev/fuzz} was called with. */
record FuzzOptions(List<String> names, int rounds, long seed, Duration maxDuration) {

    static final String USAGE = """
        Usage: scripts/dev/fuzz [NAME...] [--rounds N] [--seed S] [--minutes M]
        Gives random input to the program: rounds per fuzzer (10000) from a seed (1), for at most M minutes each (10).
        Ends with 1 where a round ended in an internal error, took longer than 5 s or wrote a raw control byte.
        """;

    static FuzzOptions of(String... arguments) {
        List<String> names = new ArrayList<>();
        int rounds = 10_000;
        long seed = 1;
        long minutes = 10;
        for (int index = 0; index < arguments.length; index++) {
            switch (arguments[index]) {
                case "--rounds" -> rounds = Math.toIntExact(number(arguments, ++index));
                case "--seed" -> seed = number(arguments, ++index);
                case "--minutes" -> minutes = number(arguments, ++index);
                default -> names.add(name(arguments[index]));
            }
        }
        return new FuzzOptions(List.copyOf(names), rounds, seed, Duration.ofMinutes(minutes));
    }

    List<Fuzzer> fuzzers(List<Fuzzer> all) {
        List<String> known = all.stream().map(Fuzzer::name).toList();
        names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("no fuzzer " + name + "; there are " + String.join(", ", known));
        });
        return all.stream()
                .filter(each -> names.isEmpty() || names.contains(each.name()))
                .toList();
    }

    private static String name(String argument) {
        if (argument.startsWith("-")) {
            throw new IllegalArgumentException("unknown option " + argument);
        }
        return argument;
    }

    private static long number(String[] arguments, int index) {
        if (index >= arguments.length) {
            throw new IllegalArgumentException(arguments[index - 1] + " needs a number");
        }
        try {
            return Long.parseLong(arguments[index]);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(arguments[index - 1] + " needs a number, not " + arguments[index], e);
        }
    }
}
