package dev.quorate;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.access.AccessFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** The program of the process that undoes the trial of {@code auth enable} if the console is killed. */
public final class AuthWatchdogMain {

    private AuthWatchdogMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        LibraryLog.discard();
        try (var shared = new SharedServices(
                System.getenv(),
                new WorkingClock(Clock.systemUTC()),
                new GrpcClients(),
                _ -> new char[0],
                SshQuestions.nobody())) {
            AccessFeature.runWatchdog(shared.clients(), System.in, System.out);
        } finally {
            System.exit(0);
        }
    }

    /** The command that starts it with the Java and the classes of this process. */
    static List<String> command() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                AuthWatchdogMain.class.getName());
    }
}
