package dev.quorate;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.console.background.BackgroundProcess;
import dev.quorate.console.background.Caller;
import dev.quorate.console.background.PreparedCommand;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.Descriptors;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.console.run.Streams;
import dev.quorate.console.terminal.Memory;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.Session;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** The background process. The launcher starts it with the file of its place and the launcher's own process id. */
final class BackgroundProcessMain {

    private BackgroundProcessMain() {}

    public static void main(String[] arguments) {
        Memory.limitGrowth();
        LibraryLog.discard();
        DebugLog log = new DebugLog(StateDirectory.of(System.getenv()).debugLog(), Clock.systemUTC());
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> log.note(thrown));
        System.exit(GracefulShutdown.guarding(_ -> serve(Path.of(arguments[0]), Path.of("/proc", arguments[1]))));
    }

    private static int serve(Path place, Path launcher) {
        try {
            new BackgroundProcess(launcher, new GrpcClients()).run(place, WiredLine::of, System.out);
            return ExitCode.OK.status();
        } catch (IOException | InterruptedException | FailureException _) {
            // The launcher starts a new process for its line, which reports a bad variable.
            return ExitCode.ERROR.status();
        }
    }

    private record WiredLine(ProgramStart start, QuorateWiring program) implements PreparedCommand {

        static PreparedCommand of(Caller caller, Descriptors files, EtcdClientFactory clients) {
            Streams streams = StandardStreams.open(caller.environment(), files);
            var start = new ProgramStart(caller.arguments(), caller.environment(), streams, files.isTerminal(0));
            return new WiredLine(start, QuorateWiring.of(start, clients));
        }

        @Override
        public Optional<ParsedCommand> line() {
            return program.console().executor().parsed(SourceText.ofArguments(start.arguments()));
        }

        @Override
        public Session session(ParsedCommand parsed) {
            SharedServices shared = program.shared();
            return shared.resolver().overlay(shared.sessions().standing(), parsed.settings());
        }

        @Override
        public boolean needsTunnel(Session session, boolean connected) {
            try {
                return !program.shared().hostTunnels().areNeedless(session, connected);
            } catch (InterruptedException e) {
                throw new Interruption(e);
            }
        }

        @Override
        public int run() {
            return QuorateApplication.run(start, program);
        }

        @Override
        public void close() {
            program.close();
        }
    }
}
