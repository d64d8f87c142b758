package dev.quorate.console.background;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Serves launchers until it is idle, its program or its directory has changed, or its thread is interrupted. */
public final class BackgroundProcess {

    /** As many as the launcher tries. */
    private static final int SLOTS = 64;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration END_INTERVAL = Duration.ofMillis(20);

    /** After a signal. It is less than the shutdown waits, so that the directory is still removed. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);

    private final ProcessTraits traits;
    private final Path jar;
    private final IdleTimer timer;
    private final ClientPool clients;

    /** @param launcher the directory in {@code /proc} of the launcher that has started this process and waits for it */
    public BackgroundProcess(Path launcher, EtcdClientFactory clients) throws IOException {
        Caller starter = Caller.of(launcher, 0);
        this.timer = new IdleTimer(PersistTime.of(starter.environment()));
        this.traits = ProcessTraits.of(starter);
        this.jar = launcher.resolve(ProcessTraits.JAR).toRealPath();
        this.clients = new ClientPool(clients);
        InheritedFiles.close(launcher);
    }

    /**
     * @param place the file that the launcher has created for this process
     * @param ready is closed when launchers can offer lines
     */
    public void run(Path place, PreparedCommand.Factory program, Closeable ready)
            throws IOException, InterruptedException {
        try (BackgroundDirectory directory = new BackgroundDirectory(place)) {
            open(
                    directory,
                    new BackgroundService(
                            program, clients, timer, others -> others.equals(traits) && directory.isIntact()));
            ready.close();
            try {
                do {
                    Sleeper.real().sleep(CHECK_INTERVAL);
                    clients.closeOld();
                } while (!timer.hasExpired() && directory.isIntact() && isCurrent());
                finish(directory, Duration.ofDays(1));
            } catch (InterruptedException _) {
                finish(directory, END_TIMEOUT);
            }
        }
    }

    private static void open(BackgroundDirectory directory, BackgroundService service)
            throws IOException, InterruptedException {
        List<SlotFiles> slots = directory.slots(SLOTS);
        SlotFiles.makePipes(slots);
        for (SlotFiles files : slots) {
            Slot slot = new Slot(files, service);
            Daemons.start("slot " + files.number(), () -> {
                try {
                    slot.run();
                } catch (IOException | InterruptedException _) {
                    // Its launcher sees the end of the pipe, and later ones take other slots.
                }
            });
        }
        directory.publish();
    }

    private boolean isCurrent() {
        try {
            return ProcessTraits.versionOf(jar).equals(traits.jar());
        } catch (IOException e) {
            return false;
        }
    }

    /** Takes no more lines, and waits for those that run. */
    private void finish(BackgroundDirectory directory, Duration timeout) throws IOException, InterruptedException {
        timer.close();
        directory.withdraw();
        new Polling(Sleeper.real(), timeout, END_INTERVAL).until(() -> !timer.isBusy());
    }

    /**
     * Closes the files that this process has inherited from the script that called the launcher. Otherwise it would hold that
     * script's locks and pipes until it ends. The launcher closes those up to 9, which are all that a POSIX shell can name.
     */
    private static final class InheritedFiles {

        private static final Path OWN = Path.of("/proc/self/fd");

        /** @param launcher the directory in {@code /proc} of the launcher that started this process */
        static void close(Path launcher) throws IOException {
            try (DirectoryStream<Path> theirs = Files.newDirectoryStream(launcher.resolve("fd"), "??*")) {
                for (Path file : theirs) {
                    String descriptor = String.valueOf(file.getFileName());
                    if (isInherited(file, OWN.resolve(descriptor))) {
                        close(Integer.parseInt(descriptor));
                    }
                }
            }
        }

        private static boolean isInherited(Path theirs, Path own) throws IOException {
            try {
                return Files.readSymbolicLink(own).equals(Files.readSymbolicLink(theirs));
            } catch (NoSuchFileException e) {
                return false;
            }
        }

        @SuppressWarnings("restricted") // Java has no other way to close a descriptor that it did not open.
        private static void close(int descriptor) throws IOException {
            Linker linker = Linker.nativeLinker();
            MethodHandle close = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("close"), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
            try {
                close.invokeExact(descriptor);
            } catch (Throwable thrown) {
                throw new IOException("cannot close descriptor " + descriptor, thrown);
            }
        }
    }

    /** The files by which launchers find this process. */
    static final class BackgroundDirectory implements Closeable {

        private static final Path STANDARD_INPUT = Path.of("/proc/self/fd/0");
        private static final int WRITABLE_BY_OTHERS = 0b000_010_010;
        private static final int STICKY = 1 << 9;

        private final Path place;
        private final Path users;
        private final long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        private final Path directory;

        /** @param place the file that the launcher has created for this process, which is its standard input */
        BackgroundDirectory(Path place) throws IOException {
            this.place = place.toAbsolutePath();
            this.users = this.place.resolveSibling(".").normalize();
            this.directory = Path.of(this.place + "." + id);
            if (!isOurs() || Files.readAllLines(place).size() != 1) {
                throw new IOException(place + " is not private, or belongs to another process");
            }
            PrivateFiles.createDirectory(directory);
        }

        List<SlotFiles> slots(int count) {
            return IntStream.rangeClosed(1, count)
                    .mapToObj(number -> new SlotFiles(directory, number))
                    .toList();
        }

        /** Lets launchers find the slots. */
        void publish() throws IOException {
            Files.writeString(
                    STANDARD_INPUT, ProcessHandle.current().pid() + " " + id + "\n", StandardOpenOption.APPEND);
        }

        /** Whether launchers can still find this process, and no other user can. */
        boolean isIntact() {
            return isOurs() && Files.isDirectory(directory);
        }

        private boolean isOurs() {
            try {
                int above = (int) Files.getAttribute(users.resolve(".."), "unix:mode");
                return Files.isSameFile(place, STANDARD_INPUT)
                        && ((above & WRITABLE_BY_OTHERS) == 0 || (above & STICKY) != 0)
                        && Files.getAttribute(users, "unix:uid")
                                .equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))
                        && PosixFilePermissions.toString(
                                        Files.getPosixFilePermissions(users, LinkOption.NOFOLLOW_LINKS))
                                .equals("rwx------");
            } catch (IOException e) {
                return false;
            }
        }

        /** Leaves the place to a new process. */
        void withdraw() throws IOException {
            if (Files.exists(place) && Files.isSameFile(place, STANDARD_INPUT)) {
                Files.deleteIfExists(place);
            }
        }

        /** Renames the directory first, so that a late launcher creates no file in it. */
        @Override
        public void close() throws IOException {
            withdraw();
            if (Files.exists(directory)) {
                Path old = Files.move(directory, Path.of(directory + ".old"));
                try (DirectoryStream<Path> files = Files.newDirectoryStream(old)) {
                    for (Path file : files) {
                        Files.deleteIfExists(file);
                    }
                }
                Files.delete(old);
            }
        }
    }
}
