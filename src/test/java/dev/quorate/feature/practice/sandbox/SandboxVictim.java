package dev.quorate.feature.practice.sandbox;

import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A console of its own that brings a sandbox up and is killed by SIGKILL on the way. */
public final class SandboxVictim {

    private static final int KILLED = 128 + 9;
    private static final String BEGUN = "begun";

    private SandboxVictim() {}

    /** Whether it was killed; if not, it found nothing left to change. */
    static boolean diesAfterItsFirstStage(Path directory) throws IOException, InterruptedException {
        int status = start(directory, "after its first stage").waitFor();
        if (status != 0 && status != KILLED) {
            throw new AssertionError("the console ended with " + status);
        }
        return status == KILLED;
    }

    /** Kills it some time after it has begun, whatever it is doing then. */
    static void diesAfter(Path directory, Duration time) throws IOException, InterruptedException {
        Process console = start(directory, "never");
        Waits.await("the beginning").until(() -> !console.isAlive() || Files.exists(directory.resolve(BEGUN)));
        if (console.waitFor(time.toMillis(), TimeUnit.MILLISECONDS) && console.exitValue() != 0) {
            throw new AssertionError("the console ended with " + console.exitValue());
        }
        console.destroyForcibly().waitFor();
    }

    private static Process start(Path directory, String when) throws IOException {
        return new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SandboxVictim.class.getName(),
                        directory.toString(),
                        when))
                .inheritIO()
                .start();
    }

    public static void main(String[] arguments) throws Exception {
        SandboxConsole console = new SandboxConsole(Path.of(arguments[0]), SandboxIT.ENVIRONMENT);
        KnownCluster cluster = console.sandbox().wanted(new SandboxRequest(Optional.of(3), Optional.empty()));
        console.sandbox().keep(cluster);
        Files.writeString(Path.of(arguments[0], BEGUN), "");
        TestRuns.change(console.operations(), cluster, new SandboxUp((_, _) -> {}), killer(arguments[1]));
        System.exit(0);
    }

    private static PlanListener killer(String when) {
        if (when.equals("never")) {
            return PlanListener.NONE;
        }
        return new PlanListener() {
            @Override
            public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
                if (outcomes.stream().anyMatch(StepOutcome::changed)) {
                    killThisProcess();
                }
            }
        };
    }

    private static void killThisProcess() {
        try {
            new ProcessBuilder("sh", "-c", "kill -9 " + ProcessHandle.current().pid())
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
