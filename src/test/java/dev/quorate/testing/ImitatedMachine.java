package dev.quorate.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Runs scripts in an empty home directory, where they find only the programs that a test provides. */
public record ImitatedMachine(Path home) {

    public record Result(int status, String output, String error) {}

    /** @param programs real ones, separated by spaces */
    public static ImitatedMachine with(Path home, String programs) throws IOException {
        var machine = new ImitatedMachine(home);
        for (String program : programs.split(" ")) {
            machine.script("bin/" + program, "exec '" + Tools.require(program) + "' \"$@\"");
        }
        return machine;
    }

    public Path write(String path, String text) throws IOException {
        Files.createDirectories(home.resolve(path).getParent());
        return Files.writeString(home.resolve(path), text);
    }

    public void script(String path, String text) throws IOException {
        Files.setPosixFilePermissions(write(path, "#!/bin/sh\n" + text), PosixFilePermissions.fromString("rwx------"));
    }

    public Result run(Map<String, String> variables, String... command) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        Path error = home.resolve("error");
        var builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin"));
        builder.environment().putAll(variables);
        int status = builder.redirectOutput(output.toFile())
                .redirectError(error.toFile())
                .start()
                .waitFor();
        return new Result(status, Files.readString(output), Files.readString(error));
    }
}
