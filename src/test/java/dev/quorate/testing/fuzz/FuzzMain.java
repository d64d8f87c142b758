package dev.quorate.testing.fuzz;

import java.util.List;

/** The long form: {@code scripts/dev/fuzz}. */
final class FuzzMain {

    private FuzzMain() {}

    public static void main(String[] arguments) {
        if (List.of(arguments).contains("--help")) {
            System.out.print(FuzzOptions.USAGE);
            return;
        }
        try {
            System.exit(run(FuzzOptions.of(arguments)) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.print("fuzz: " + e.getMessage() + "\n" + FuzzOptions.USAGE);
            System.exit(2);
        }
    }

    private static boolean run(FuzzOptions options) {
        var runner = new FuzzRunner(options.seed(), options.rounds(), options.maxDuration());
        boolean clean = true;
        for (Fuzzer fuzzer : options.fuzzers(Fuzzers.all())) {
            try (fuzzer) {
                FuzzReport report = runner.run(fuzzer);
                System.out.println(report + ", seed " + options.seed());
                report.faults().forEach(System.out::println);
                clean &= report.clean();
            }
        }
        return clean;
    }
}
