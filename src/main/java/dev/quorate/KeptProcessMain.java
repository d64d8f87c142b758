package dev.quorate;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.console.kept.Caller;
import dev.quorate.console.kept.KeptProcess;
import dev.quorate.console.kept.PreparedLine;
import dev.quorate.console.line.ParsedLine;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.Descriptors;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.console.run.Streams;
import dev.quorate.console.terminal.Memory;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.QuorateHome;
import dev.quorate.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** The kept process. The launcher starts it with the file of its place and the launcher's own process id. */
final class KeptProcessMain {

    private KeptProcessMain() {}

    public static void main(String[] arguments) {
        Memory.limitGrowth();
        LibraryLog.discard();
        DebugLog log = new DebugLog(QuorateHome.of(System.getenv()).debugLog(), Clock.systemUTC());
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> log.note(thrown));
        System.exit(GracefulShutdown.guarding(_ -> serve(Path.of(arguments[0]), Path.of("/proc", arguments[1]))));
    }

    private static int serve(Path place, Path launcher) {
        try {
            new KeptProcess(launcher, new GrpcClients()).run(place, WiredLine::of, System.out);
            return ExitCode.OK.status();
        } catch (IOException | InterruptedException | FailureException _) {
            // The launcher starts a new process for its line, which reports a bad variable.
            return ExitCode.ERROR.status();
        }
    }

    private record WiredLine(ProgramStart start, QuorateWiring program) implements PreparedLine {

        static PreparedLine of(Caller caller, Descriptors files, EtcdClientFactory clients) {
            Streams streams = StandardStreams.open(caller.environment(), files);
            var start = new ProgramStart(caller.arguments(), caller.environment(), streams, files.isTerminal(0));
            return new WiredLine(start, QuorateWiring.of(start, clients));
        }

        @Override
        public Optional<ParsedLine> line() {
            return program.console().executor().parsed(SourceText.ofArguments(start.arguments()));
        }

        @Override
        public Session session(ParsedLine line) {
            SharedServices shared = program.shared();
            return shared.resolver().overlay(shared.sessions().standing(), line.settings());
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
