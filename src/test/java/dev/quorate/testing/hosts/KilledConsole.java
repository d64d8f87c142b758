package dev.quorate.testing.hosts;

import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A console in a process of its own that gets SIGKILL exactly between two steps of a plan. The plan waits while its progress is
 * reported, so no step is too quick to be hit.
 */
public final class KilledConsole {

    private static final int KILLED = 128 + 9;

    /** Hundreds of consoles are started, and the class cache of the built program saves most of each start. */
    private static final Path BUILT = Path.of("target", "quorate").toAbsolutePath();

    private static final String BEGINNING = "before the first change";
    private static final Pattern STAGE = Pattern.compile("\\[ *\\d+%] .+ \\.\\.\\.( \\(next: .+\\)|)");
    private static final Pattern STEP_DONE = Pattern.compile("\\[ *\\d+%] (.+ on .+): done \\(.*");

    private final Set<String> hitBefore;

    /** The stage after the present one, which tells two stages with the same title apart. */
    private String next = "";

    private KilledConsole(Set<String> hitBefore) {
        this.hitBefore = hitBefore;
    }

    /**
     * @param killedAt the steps after which a console was killed, each with its target and the stage that follows
     * @param status of the last console, which ended by itself
     */
    public record Outcome(List<String> killedAt, int status, String error) {}

    /**
     * Runs {@code line} again and again. It is killed before its first change, and once after each step that has changed something. The
     * other steps of that stage may be running then.
     */
    public static Outcome repeat(Path home, String line, Runnable afterKill) throws IOException, InterruptedException {
        List<String> killedAt = new ArrayList<>();
        Path error = home.resolve("error");
        while (true) {
            List<String> command = new ArrayList<>(List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xlog:disable",
                    "--enable-native-access=ALL-UNNAMED",
                    "-XX:AOTCache=" + BUILT.resolve("quorate.aot"),
                    "--class-path=" + BUILT.resolve("quorate.jar") + ":" + System.getProperty("java.class.path"),
                    KilledConsole.class.getName(),
                    home.toString(),
                    line));
            command.addAll(killedAt);
            Process console =
                    new ProcessBuilder(command).redirectError(error.toFile()).start();
            try {
                if (console.waitFor() != KILLED) {
                    return new Outcome(killedAt, console.exitValue(), Files.readString(error));
                }
                killedAt.add(console.inputReader().readLine());
                afterKill.run();
            } finally {
                console.destroyForcibly();
            }
        }
    }

    public static void main(String[] words) {
        var console = new KilledConsole(Set.copyOf(List.of(words).subList(2, words.length)));
        System.exit(HostedCluster.console(Path.of(words[0]))
                .noting(console::read)
                .run((words[1] + " --debug").split(" "))
                .status());
    }

    private synchronized void read(String note) {
        System.err.println(note);
        Matcher begun = STAGE.matcher(note);
        Matcher done = STEP_DONE.matcher(note);
        if (begun.matches()) {
            next = begun.group(1);
            killOnce(BEGINNING);
        } else if (done.matches()) {
            killOnce(done.group(1) + next);
        }
    }

    private void killOnce(String where) {
        if (!hitBefore.contains(where)) {
            kill(where);
        }
    }

    private static void kill(String where) {
        System.out.println(where);
        Shell.run(
                Path.of("/"),
                List.of("sh", "-c", "kill -KILL " + ProcessHandle.current().pid()));
    }
}
