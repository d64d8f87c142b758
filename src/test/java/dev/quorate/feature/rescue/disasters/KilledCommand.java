package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs a line in a process of its own, which ends without any cleanup after some steps of its plan. */
final class KilledCommand {

    static final int KILLED = 128 + 9;

    private KilledCommand() {}

    static Program.Result run(Lab lab, String line, int steps) throws IOException, InterruptedException {
        lab.transcript().add("> %s (killed after %d steps)".formatted(line, steps));
        Path said = lab.home().resolve("killed");
        Process console = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "--class-path=" + System.getProperty("java.class.path"),
                        KilledCommand.class.getName(),
                        lab.home().toString(),
                        lab.loggedIn(line + " --debug"),
                        Integer.toString(steps),
                        Boolean.toString(lab.scenario().layout().tls()))
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            int status = console.waitFor();
            lab.transcript().add("status %d%n%s".formatted(status, Files.readString(said)));
            return new Program.Result(status, Files.readString(said), List.of());
        } finally {
            console.destroyForcibly();
        }
    }

    /** Whether this line of the progress, with {@code --debug}, says that a step is complete. */
    static boolean isStep(String note) {
        return note.matches(".+ on .+: done \\(.*");
    }

    /** @param tls whether the members have certificates already, so that issuing some does not begin a switch to TLS */
    static boolean counts(String line, String note, boolean tls) {
        boolean fillsStore = tls && line.startsWith("cluster up ") && note.contains("issue certificates on ");
        return isStep(note) && !fillsStore && !onlyPrepares(line, note);
    }

    /** Until {@code cluster grow} or a renewal changes a host, it has left nothing that must be continued. */
    private static boolean onlyPrepares(String line, String note) {
        return line.matches("(cluster grow|pki renew) .*")
                && note.matches(".*(issue certificates|update cluster file) on .*");
    }

    public static void main(String[] words) {
        var left = new AtomicInteger(Integer.parseInt(words[2]));
        Program.Result result = Lab.console(Path.of(words[0]))
                .noting(note -> {
                    System.err.println(note);
                    if (counts(words[1], note, Boolean.parseBoolean(words[3])) && left.decrementAndGet() == 0) {
                        Runtime.getRuntime().halt(KILLED);
                    }
                })
                .run("-c", words[1]);
        System.out.print(result.output());
        System.exit(result.status());
    }
}
