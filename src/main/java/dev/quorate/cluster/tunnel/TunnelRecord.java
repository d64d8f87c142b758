package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.job.Tolerated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Remembers which members need a tunnel, so that later commands do not wait for the same timeout. Each line has the address of a member
 * and the endpoint that could not be reached. The file is only a cache, and may be lost.
 */
final class TunnelRecord {

    private static final String ANNOUNCED = "announced";

    private final Path file;
    private final BooleanSupplier stored;
    private final Map<String, Endpoint> blocked = new ConcurrentHashMap<>();
    private boolean announced;

    /** @param stored whether the cluster is known on this machine; the name of one that was only found is free for others */
    TunnelRecord(Path file, BooleanSupplier stored) {
        this.stored = stored;
        this.file = file;
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] words = line.split(" ", 2);
                announced |= line.equals(ANNOUNCED);
                if (words.length == 2 && HostedMember.isTcp(new Endpoint(words[1]))) {
                    blocked.put(words[0], new Endpoint(words[1]));
                }
            }
        } catch (IOException e) {
            Tolerated.failure("read " + file, e);
        }
    }

    boolean isEmpty() {
        return blocked.isEmpty();
    }

    boolean has(HostedMember member, Endpoint endpoint) {
        return blocked.containsKey(member.address()) || blocked.containsKey(port(member, endpoint));
    }

    private static String port(HostedMember member, Endpoint endpoint) {
        return member.address() + "/" + endpoint.port();
    }

    Map<String, Endpoint> entries() {
        return Map.copyOf(blocked);
    }

    /** All ports of a member follow its client port. A blocked metrics port says nothing about the others. */
    synchronized void add(HostedMember member, Endpoint endpoint) {
        blocked.put(member.servesOnlyPagesAt(endpoint) ? port(member, endpoint) : member.address(), endpoint);
        save();
    }

    synchronized void remove(String address) {
        blocked.remove(address);
        announced &= !blocked.isEmpty();
        save();
    }

    /** Runs {@code note} if there are tunnels, unless any command has done so before. */
    synchronized void announce(Runnable note) {
        if (!announced && !blocked.isEmpty()) {
            announced = true;
            note.run();
            save();
        }
    }

    private void save() {
        StringBuilder text = new StringBuilder(announced ? ANNOUNCED + "\n" : "");
        blocked.forEach((address, endpoint) -> text.append(address + " " + endpoint.authority() + "\n"));
        try {
            if (blocked.isEmpty() || !stored.getAsBoolean()) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.write(file, text.toString());
            }
        } catch (IOException e) {
            Tolerated.failure("write " + file, e);
        }
    }
}
