package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.reading.ReadScope;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The TCP ports a host listens on, read from its kernel ({@code proc(5)}: {@code /proc/net/tcp}) without any tool. */
public final class Listeners {

    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final String LISTENING = "0A";
    private static final int INODE = 9;

    private static final ShellScript WHO = ShellScript.file("listening-processes", "find the listening processes");

    /** An address and port that a process listens on. */
    private record Listener(InetAddress address, int port, String inode) {}

    /**
     * A process that listens.
     *
     * @param unit the systemd unit it belongs to, if any
     */
    public record Holder(String name, String pid, Optional<String> unit) {

        private static Holder parse(String line) {
            String[] parts = line.split(" ", 3);
            return new Holder(parts[2], parts[0], Optional.of(parts[1]).filter(unit -> !unit.equals(".")));
        }

        /** {@code etcd (pid 812, unit etcd.service)}. */
        @Override
        public String toString() {
            return "%s (pid %s%s)"
                    .formatted(name, pid, unit.map(known -> ", unit " + known).orElse(""));
        }
    }

    private final Host host;
    private final List<Listener> listeners;

    /** The other ends of connections, each with the port on this host. */
    private final List<Listener> callers;

    private Listeners(Host host, List<Listener> listeners, List<Listener> callers) {
        this.callers = callers;
        this.host = host;
        this.listeners = listeners;
    }

    public static Listeners of(Host host) throws InterruptedException {
        List<Listener> listeners = new ArrayList<>();
        List<Listener> callers = new ArrayList<>();
        host.survey(TABLES, host.files()::present);
        for (Path table : TABLES) {
            Optional<PresentFile> found = host.files().present(table);
            found.ifPresent(file -> new String(file.content(), StandardCharsets.US_ASCII)
                    .lines()
                    .skip(1)
                    .map(line -> line.strip().split("\\s+"))
                    .forEach(fields -> {
                        if (fields[3].equals(LISTENING)) {
                            listeners.add(parse(fields[1], fields[INODE]));
                        } else {
                            callers.add(new Listener(
                                    parse(fields[2], "").address(),
                                    parse(fields[1], "").port(),
                                    ""));
                        }
                    }));
        }
        return new Listeners(host, listeners, callers);
    }

    /** The addresses of other hosts that are connected to {@code port}, or were a moment ago. */
    public List<String> callers(int port) {
        return callers.stream()
                .filter(caller -> caller.port() == port && !caller.address().isLoopbackAddress())
                .map(caller -> caller.address().getHostAddress())
                .distinct()
                .toList();
    }

    /** Whether a process already listens on the address and port of {@code url}, which must have both. */
    public boolean taken(URI url) {
        return inTheWayOf(url).findAny().isPresent();
    }

    /** Like {@link #taken}, but a process that listens only at localhost does not serve a wildcard address. */
    public boolean serves(URI url) {
        InetAddress wanted = InetAddress.ofLiteral(url.getHost().replaceAll("[\\[\\]]", ""));
        return inTheWayOf(url)
                .anyMatch(listener ->
                        wanted.isLoopbackAddress() || !listener.address().isLoopbackAddress());
    }

    /** The processes that listen on the addresses and ports of {@code urls}. Only root sees the processes of other users. */
    private Set<Holder> holders(Collection<URI> urls) throws InterruptedException {
        List<Object> words = new ArrayList<>();
        urls.stream().flatMap(this::inTheWayOf).map(Listener::inode).distinct().forEach(words::add);
        String said = host.run(WHO.reads(words.toArray())).text();
        return said.lines().map(Holder::parse).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Like {@link #holders}, without the processes of {@code unit}: one that fails at every start listens for a moment each time.
     *
     * @return empty if nothing else listens; an empty set if something does that this user cannot see
     */
    public Optional<Set<Holder>> holdersBesides(Optional<String> unit, Collection<URI> urls)
            throws InterruptedException {
        Set<Holder> holders = holders(urls);
        if (holders.isEmpty()) {
            List<Listener> now;
            try (var _ = ReadScope.unremembered()) {
                now = of(host).listeners;
            }
            return urls.stream().flatMap(this::inTheWayOf).anyMatch(now::contains)
                    ? Optional.of(holders)
                    : Optional.empty();
        }
        holders.removeIf(holder -> unit.isPresent() && holder.unit().equals(unit));
        return holders.isEmpty() ? Optional.empty() : Optional.of(holders);
    }

    private Stream<Listener> inTheWayOf(URI url) {
        InetAddress wanted = InetAddress.ofLiteral(url.getHost().replaceAll("[\\[\\]]", ""));
        return listeners.stream()
                .filter(listener -> listener.port() == url.getPort() && collide(listener.address(), wanted));
    }

    private static boolean collide(InetAddress one, InetAddress other) {
        return one.isAnyLocalAddress() || other.isAnyLocalAddress() || one.equals(other);
    }

    /** {@code 0100007F:094B}: the address as 32-bit little-endian words and the port, in hexadecimal. */
    private static Listener parse(String field, String inode) {
        int colon = field.indexOf(':');
        byte[] address = HexFormat.of().parseHex(field.substring(0, colon));
        for (int word = 0; word < address.length; word += Integer.BYTES) {
            swap(address, word, word + 3);
            swap(address, word + 1, word + 2);
        }
        try {
            return new Listener(
                    InetAddress.getByAddress(address), Integer.parseInt(field.substring(colon + 1), 16), inode);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(field, e);
        }
    }

    private static void swap(byte[] bytes, int one, int other) {
        byte kept = bytes[one];
        bytes[one] = bytes[other];
        bytes[other] = kept;
    }
}
