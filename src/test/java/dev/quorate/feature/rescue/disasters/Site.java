package dev.quorate.feature.rescue.disasters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where the members of a scenario run. What happens there is done without the console. */
interface Site extends AutoCloseable {

    /** The sections of the cluster file that say how to reach it. */
    String settings();

    /** Starts the members without the console, if they are not the console's to create; returns whether it did. */
    default boolean createMembers(Scenario scenario) {
        return false;
    }

    /** The flags with which {@code cluster adopt} finds the members that {@link #createMembers} has started. */
    default String adoptionFlags() {
        return "--hosts " + address("etcd1");
    }

    /** Whether it enables authentication itself, and keeps the password where the console finds it. */
    default boolean keepsPassword() {
        return false;
    }

    /** The directory with ca.crt, client.crt and client.key, if the console has not issued them. */
    default Optional<Path> clientCertificates() {
        return Optional.empty();
    }

    /** Fails if a repair has changed what belongs to the owner of the members, or has left something behind. */
    default void requireNoTraces() {}

    /** The address that the host of {@code member} has now. */
    String address(String member);

    /** The name by which SSH reaches that host, if it is not the address. */
    default Optional<String> alias(String member) {
        return Optional.empty();
    }

    /** Where a member's programs, settings and certificates are, below its {@link #root}. */
    default List<String> installed() {
        return List.of("start", "etc", "usr/local/bin");
    }

    /** Changes when the running {@code member} is restarted. */
    default String process(String member) throws IOException {
        return Files.readString(root(member).resolve("process"));
    }

    /** The root of the file system of its host. */
    Path root(String member);

    /** Whether it has a process, or is about to get one. */
    boolean runs(String member) throws InterruptedException;

    /** Ends it like a crash, and keeps it from being restarted. */
    void kill(String member) throws InterruptedException;

    void start(String member) throws InterruptedException;

    void setPaused(String member, boolean paused) throws InterruptedException;

    /** Whether its host can be reached at all. */
    void setReachable(String member, boolean reachable) throws IOException;

    /** Gives its host another address. */
    void readdress(String member) throws IOException;

    /** Gives {@code member} a new, empty host in place of one that is gone. */
    void provideHost(String member) throws IOException;

    /** Begins or ends a fault that needs real hosts. */
    void setFault(Fault.Kind kind, String member, boolean present);

    /** Puts a small disk at its data directory. */
    void mountDisk(String member);

    /** The last lines that etcd has logged. */
    String logEnd(String member);

    /** Ends all members. */
    @Override
    void close();
}
