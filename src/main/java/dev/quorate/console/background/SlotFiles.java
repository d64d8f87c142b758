package dev.quorate.console.background;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The files of one slot. */
record SlotFiles(Path directory, int number) {

    /** Messages from the launcher. */
    Path up() {
        return file("up");
    }

    /** Messages to the launcher. */
    Path down() {
        return file("down");
    }

    Path input() {
        return file("in");
    }

    Path output() {
        return file("out");
    }

    /** Exists while a launcher has the slot. It receives the error of the program that copies output. */
    Path taken() {
        return file("taken");
    }

    private Path file(String kind) {
        return directory.resolve(number + "." + kind);
    }

    /** Gives {@code slots} new pipes, which no earlier process has open. Java cannot create them itself. */
    static void makePipes(List<SlotFiles> slots) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("mkfifo", "-m", "600"));
        for (SlotFiles slot : slots) {
            for (Path pipe : List.of(slot.up(), slot.down(), slot.input(), slot.output())) {
                Files.deleteIfExists(pipe);
                command.add(pipe.toString());
            }
        }
        if (new ProcessBuilder(command).start().waitFor() != 0) {
            throw new IOException("mkfifo failed in " + slots.getFirst().directory());
        }
    }

    /** Opens {@code pipe} for both directions. That never waits, and neither does opening one end meanwhile. */
    static FileChannel hold(Path pipe) throws IOException {
        return FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
}
