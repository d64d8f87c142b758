package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Fault.Part;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** The data of one member, read and damaged as bytes: nothing here uses the readers of the console. */
record MemberFiles(Path root, Scenario.Storage storage) {

    static final String DATA = "var/lib/etcd";
    static final String SEPARATE_LOG = "var/lib/etcd-log/wal";
    static final String LINK_TARGET = "srv/etcd";

    private static final List<String> CONFIGURATION = List.of(
            "start", "etc/etcd/etcd.conf.yml", "etc/default/etcd", "etc/etcd.conf", "etc/systemd/system/etcd.service");
    private static final int PAGE = 4096;
    private static final byte[] UNUSED = new byte[1 << 16];

    /** @param text the bytes of a file as ISO 8859-1, without the zeros that etcd allocates in advance for its log */
    record Content(String text, long length) {

        static Content of(Path file) throws IOException {
            var used = new ByteArrayOutputStream();
            boolean log = file.toString().endsWith(".wal");
            try (InputStream in = Files.newInputStream(file)) {
                byte[] block = in.readNBytes(UNUSED.length);
                while (block.length > 0 && !(log && Arrays.equals(block, UNUSED))) {
                    used.write(block);
                    block = in.readNBytes(UNUSED.length);
                }
            }
            return new Content(used.toString(StandardCharsets.ISO_8859_1), Files.size(file));
        }

        /** Where it has keys of the writers. */
        List<MatchResult> keys() {
            return Clients.KEY.matcher(text).results().toList();
        }
    }

    Path data() {
        return root.resolve(DATA);
    }

    private Path log() {
        return storage == Scenario.Storage.SEPARATE_LOG ? root.resolve(SEPARATE_LOG) : data().resolve("member/wal");
    }

    /** Oldest first. */
    List<Path> of(Part part) throws IOException {
        return switch (part) {
            case LOG -> list(log(), ".wal");
            case DATABASE -> list(data().resolve("member/snap"), "/db");
            case RAFT_SNAPSHOT -> list(data().resolve("member/snap"), ".snap");
            case ALL ->
                Stream.of(of(Part.LOG), of(Part.DATABASE), of(Part.RAFT_SNAPSHOT))
                        .flatMap(List::stream)
                        .toList();
        };
    }

    private static List<Path> list(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /** A running member may delete a file meanwhile. */
    Map<Path, Content> read(Part part) throws IOException {
        Map<Path, Content> contents = new LinkedHashMap<>();
        for (Path file : of(part)) {
            try {
                contents.put(file, Content.of(file));
            } catch (NoSuchFileException _) {
                contents.remove(file);
            }
        }
        return contents;
    }

    Set<String> keysInLog() throws IOException {
        Set<String> keys = new HashSet<>();
        read(Part.LOG).values().forEach(content -> content.keys().forEach(key -> keys.add(key.group())));
        return keys;
    }

    /** The files of this name on the host, wherever data may have been moved. etcd itself renames a damaged raft snapshot. */
    List<Path> named(Path name) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path top : Stream.concat(
                        list(root.resolve("var/lib"), "").stream(), list(root.resolve("srv"), "").stream())
                .filter(each -> each.getFileName().toString().startsWith("etcd"))
                .toList()) {
            collect(top, name, found);
        }
        return found;
    }

    private static void collect(Path path, Path name, List<Path> found) throws IOException {
        if (Files.isDirectory(path)) {
            for (Path entry : list(path, "")) {
                collect(entry, name, found);
            }
        } else if (path.endsWith(name) || path.endsWith(name + ".broken")) {
            found.add(path);
        }
    }

    /** Adds a letter to a number in the configuration, wherever its form keeps it. */
    void mistypeSetting() throws IOException {
        for (String name : CONFIGURATION) {
            Path file = root.resolve(name);
            if (Files.exists(file)) {
                Files.writeString(file, Files.readString(file).replaceAll("(?i)bcrypt[-_]cost\\W+4", "$0o"));
            }
        }
    }

    void wipe() throws IOException {
        for (Path top : Stream.concat(list(log(), "").stream(), list(data(), "/member").stream())
                .toList()) {
            try (Stream<Path> tree = Files.walk(top)) {
                for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
    }

    /** All files of the part, or one of several. */
    void delete(Part part, int detail) throws IOException {
        List<Path> files = of(part);
        for (Path file : detail % 2 == 0 ? files : chosen(part, detail / 2)) {
            Files.delete(file);
        }
    }

    /** Of raft snapshots the newest, as etcd reads no other. */
    private List<Path> chosen(Part part, int detail) throws IOException {
        List<Path> files = of(part);
        if (files.isEmpty()) {
            return files;
        }
        return List.of(part == Part.LOG ? files.get(detail % files.size()) : files.getLast());
    }

    void cut(Part part, int detail) throws IOException {
        for (Path file : chosen(part, detail)) {
            Content content = Content.of(file);
            try (var out = new RandomAccessFile(file.toFile(), "rw")) {
                out.setLength(part == Part.DATABASE ? (long) PAGE * (detail % 5) : place(content, detail));
            }
        }
    }

    /** In the log, within one of the first keys: a loss of the very last ones would leave no trace anywhere. */
    private static int place(Content content, int detail) {
        List<MatchResult> keys = content.keys();
        return keys.isEmpty()
                ? (int) Math.min(content.length() / 2, 100 + detail)
                : keys.get(detail % Math.min(keys.size(), Clients.BATCH)).start() + 2;
    }

    /** @param values whether a value in the database may change, which only a comparison with other members can show */
    void flip(Part part, int detail, boolean values) throws IOException {
        for (Path file : chosen(part, detail)) {
            Content content = Content.of(file);
            List<Integer> places =
                    part == Part.DATABASE ? inDatabase(content, detail, values) : List.of(place(content, detail));
            try (var out = new RandomAccessFile(file.toFile(), "rw")) {
                for (int place : places.stream()
                        .filter(each -> each < content.text().length())
                        .toList()) {
                    out.seek(place);
                    out.write(content.text().charAt(place) ^ 0x10);
                }
            }
        }
    }

    /** Free pages have older copies of a key, so all are changed: the value, or the type or number of its page. */
    private static List<Integer> inDatabase(Content content, int detail, boolean values) {
        List<MatchResult> keys = content.keys();
        if (keys.isEmpty() || detail % 4 == 0) {
            return List.of(32, PAGE + 32); // the root in both meta pages
        }
        String key = keys.get(detail % keys.size()).group();
        ByteBuffer pages = ByteBuffer.wrap(content.text().getBytes(StandardCharsets.ISO_8859_1))
                .order(ByteOrder.LITTLE_ENDIAN);
        return keys.stream()
                .filter(found -> found.group().equals(key))
                .map(found -> values && detail % 4 == 1
                        ? content.text().indexOf(Clients.VALUE, found.end())
                        : pageOf(pages, found.start()) + detail % 2 * 8)
                .distinct()
                .toList();
    }

    /** A page begins with its number, unless it continues the one before. */
    private static int pageOf(ByteBuffer pages, int place) {
        int page = place / PAGE;
        while (page > 0 && pages.getLong(page * PAGE) != page) {
            page--;
        }
        return page * PAGE;
    }

    /** Puts back the files that {@link #read} gave earlier. */
    void rollBack(Part part, Map<Path, Content> earlier) throws IOException {
        for (Path file : of(part)) {
            Files.delete(file);
        }
        for (var file : earlier.entrySet()) {
            Path directory = file.getKey().getParent();
            if (Files.isDirectory(directory)) {
                try (var out = new RandomAccessFile(file.getKey().toFile(), "rw")) {
                    out.write(file.getValue().text().getBytes(StandardCharsets.ISO_8859_1));
                    out.setLength(file.getValue().length());
                }
                for (String owner : List.of("unix:uid", "unix:gid")) {
                    Files.setAttribute(file.getKey(), owner, Files.getAttribute(directory, owner));
                }
            }
        }
    }
}
