package dev.quorate;

import dev.quorate.output.Surface;
import dev.quorate.shell.line.CommandCatalog;
import dev.quorate.shell.run.StreamQuestions;
import dev.quorate.shell.run.Streams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The commands of the program as it is wired. */
public final class Catalogs {

    private Catalogs() {}

    public static CommandCatalog real(Path home) {
        try (var program = wiring(home)) {
            return program.console().catalog();
        }
    }

    static QuorateWiring wiring(Path home) {
        var nothing = new ByteArrayInputStream(new byte[0]);
        var streams = new Streams(
                nothing, new ByteArrayOutputStream(), line -> {}, Surface.PIPE, new StreamQuestions(nothing, false));
        var launch = new ProgramStart(List.of(), Map.of("QUORATE_HOME", home.toString()), streams, false);
        return QuorateWiring.of(launch);
    }
}
