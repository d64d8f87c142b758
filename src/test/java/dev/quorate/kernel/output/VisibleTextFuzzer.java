package dev.quorate.kernel.output;

import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import java.nio.charset.StandardCharsets;

/** Any bytes, made visible, hold nothing a terminal obeys. */
public final class VisibleTextFuzzer implements Fuzzer {

    @Override
    public String name() {
        return "visible-text";
    }

    @Override
    public void round(FuzzRound round) {
        byte[] bytes = new byte[round.random().nextInt(200)];
        round.random().nextBytes(bytes);
        round.input(bytes);

        round.shown(new String(Visible.lines(bytes), StandardCharsets.UTF_8));
        round.shown(Visible.text(new String(bytes, StandardCharsets.UTF_16)));
    }
}
