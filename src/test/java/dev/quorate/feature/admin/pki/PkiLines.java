package dev.quorate.feature.admin.pki;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.kernel.output.Visible;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.fuzz.FuzzRound;

/** Whole lines of the {@code pki} commands, for fuzzers. */
final class PkiLines {

    private PkiLines() {}

    /** Runs {@code line} and looks at all that a terminal would get of it. */
    static void run(FuzzRound round, PkiConsole console, String line) {
        try {
            FakeInvocation done = require(console, line);
            round.shown(Visible.text(done.written()));
            round.shown(Visible.text(String.join("\n", done.notes())));
        } catch (EndOfInputException e) {
            round.shown("a passphrase is asked for");
        } catch (OperatorException e) {
            round.shown(Visible.text(e.failure().what() + "\n" + e.failure().hint()));
        }
    }

    static FakeInvocation require(PkiConsole console, String line) {
        return console.run(line.split(" "));
    }
}
