package dev.quorate.testing.hosts;

import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;

/**
 * Real Debian hosts, {@code etcd1} to {@code etcd9}, as {@code scripts/dev/testhosts} boots them; its head says what users and
 * programs they have. The suites that one process runs take turns at one set, and each begins with new disks, so their order
 * does not matter. A class that uses them is tagged {@code hosts}.
 *
 * <pre>{@code
 * private static final TestHosts HOSTS = TestHosts.fresh(3);   // in a @BeforeAll: skips the suite where there is no root
 * }</pre>
 *
 * <p>{@code scripts/test} takes all sets down at its end; after tests run otherwise, {@code scripts/dev/testhosts down} does.
 */
public final class TestHosts {

    private static final Path CHECKOUT = Path.of("").toAbsolutePath();
    private static final String SCRIPT =
            CHECKOUT.resolve("scripts/dev/testhosts").toString();
    private static final Set<Path> USED_SETS = ConcurrentHashMap.newKeySet();

    private final Map<String, String> addresses = new TreeMap<>();
    private final Path directory;

    private TestHosts(String action, int count) {
        this(action, count, Path.of(SetOfThisProcess.DIRECTORY));
    }

    private TestHosts(String action, int count, Path directory) {
        this.directory = directory;
        USED_SETS.add(directory);
        testhosts((action + " " + count).split(" "))
                .lines()
                .filter(line -> line.matches("etcd\\d [\\d.]+ running"))
                .map(line -> line.split(" "))
                .forEach(words -> addresses.put(words[0], words[1]));
    }

    /** Exactly {@code count} hosts with new disks, running and connected. Skips the test where this user cannot boot them. */
    public static TestHosts fresh(int count) {
        requireTag();
        skipUnless("able");
        return new TestHosts("fresh", count);
    }

    /** Like {@link #fresh(int)}, in the further set number {@code set}, for a suite that uses several at a time. */
    public static TestHosts fresh(int count, int set) {
        requireTag();
        skipUnless("able");
        return new TestHosts("fresh", count, Path.of(SetOfThisProcess.DIRECTORY + "-0" + set));
    }

    /** Like {@link #fresh(int)}, with {@code engine}, docker or podman, and its image {@link ContainerCluster#IMAGE}. */
    public static TestHosts containers(String engine, int count) {
        return containers(engine, count, Path.of(SetOfThisProcess.DIRECTORY));
    }

    /** Like {@link #containers(String, int)}, in the further set number {@code set}. */
    public static TestHosts containers(String engine, int count, int set) {
        return containers(engine, count, Path.of(SetOfThisProcess.DIRECTORY + "-0" + set));
    }

    private static TestHosts containers(String engine, int count, Path directory) {
        requireTag();
        skipUnless("able", "containers");
        return new TestHosts("containers " + engine, count, directory);
    }

    /** Three hosts with an imitation of {@code system}, k3s or rke2, whose files are in {@code directory}. */
    public static TestHosts rancher(String system, String directory) {
        requireTag();
        skipUnless("able");
        return new TestHosts("rancher " + system + " " + directory, 3);
    }

    /** See {@link KubernetesNodes}. */
    static TestHosts kubernetes(int apiServers) {
        requireTag();
        skipUnless("able", "kubernetes");
        return new TestHosts("kubernetes", apiServers);
    }

    /** See {@link StatefulSetNode}. */
    static TestHosts statefulSets(int nodes) {
        requireTag();
        skipUnless("able", "statefulsets");
        return new TestHosts("statefulsets", nodes);
    }

    /** The hosts that already run in the set at {@code directory}. */
    static TestHosts running(Path directory) {
        requireTag();
        return new TestHosts("list", 0, directory);
    }

    /** The directories of the sets that this process has used. */
    static Set<Path> usedSets() {
        return Set.copyOf(USED_SETS);
    }

    /** Without the tag, a suite would be run by plain {@code scripts/test}, which must not need root. */
    private static void requireTag() {
        boolean tagged = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> frame.getDeclaringClass().getNestHost())
                        .flatMap(type -> Stream.of(type.getAnnotationsByType(Tag.class)))
                        .anyMatch(tag -> tag.value().equals("hosts")));
        if (!tagged) {
            throw new IllegalStateException("a test class that uses TestHosts needs @Tag(\"hosts\")");
        }
    }

    private static void skipUnless(String... able) {
        try {
            testhosts(Path.of(SetOfThisProcess.DIRECTORY), able);
        } catch (IllegalStateException e) {
            Assumptions.abort(e.getMessage());
        }
    }

    public List<String> names() {
        return List.copyOf(addresses.keySet());
    }

    public String address(String name) {
        String address = addresses.get(name);
        if (address == null) {
            throw new IllegalArgumentException("no host " + name + ": " + addresses.keySet());
        }
        return address;
    }

    /** The root of a host's file system. */
    public Path disk(String name) {
        return directory.resolve(name).resolve("system");
    }

    /** The private key that root, ops and deploy let in. */
    public Path key() {
        return directory.resolve("key");
    }

    /** The right host keys of all hosts, by address. */
    public Path knownHosts() {
        return directory.resolve("known_hosts");
    }

    /** Knows all hosts by name, and the key. */
    public Path sshConfig() {
        return directory.resolve("ssh_config");
    }

    /** The password of a user, for login and sudo. */
    public static String password(String user) {
        return user + "-password";
    }

    /** Runs a command on a host as root, without the network; answers all it said. */
    public String run(String name, String... command) {
        List<String> words = new ArrayList<>(List.of("run", name));
        words.addAll(List.of(command));
        return testhosts(words.toArray(String[]::new));
    }

    /** As if the plug were pulled. */
    public void powerOff(String... names) {
        each("power-off", names);
    }

    public void powerOn(String... names) {
        each("power-on", names);
    }

    /** New disks and a new boot; addresses and host keys stay. */
    public void reset(String... names) {
        each("reset", names);
    }

    /** Boots {@code name} with a new disk, as a Kubernetes node that has joined no cluster. */
    void blankNode(String name) {
        testhosts("node", name);
    }

    /** Pulls the network cable. */
    public void cut(String... names) {
        each("cut", names);
    }

    public void repair(String... names) {
        each("mend", names);
    }

    /** Puts a full disk at a directory. */
    public void fill(String name, String directory) {
        testhosts("fill", name, directory);
    }

    /** Gives the engine of a host one of the images that {@code testhosts image} lists. */
    public void loadImage(String name, String image) {
        testhosts("image", name, image);
    }

    /** Takes away what {@link #fill} put there. */
    public void empty(String name, String directory) {
        testhosts("empty", name, directory);
    }

    /** @param by what {@code date} is wrong by, as {@code +1y}; {@code 0} to put it right */
    public void skew(String name, String by) {
        testhosts("skew", name, by);
    }

    private void each(String action, String... names) {
        List<String> words = new ArrayList<>(List.of(action));
        words.addAll(List.of(names));
        testhosts(words.toArray(String[]::new));
    }

    String testhosts(String... words) {
        return testhosts(directory, words);
    }

    private static String testhosts(Path set, String... words) {
        List<String> command = new ArrayList<>(List.of("env", "QUORATE_TESTHOSTS=" + set, SCRIPT));
        command.addAll(List.of(words));
        return Shell.run(CHECKOUT, command);
    }

    /** Processes of Maven that test side by side have a set each; the first has that of the checkout. */
    private static final class SetOfThisProcess {
        private static final int NUMBER = Integer.getInteger("quorate.fork", 1);
        private static final String DIRECTORY =
                Shell.run(CHECKOUT, List.of(SCRIPT, "folder")).strip() + (NUMBER == 1 ? "" : "-" + NUMBER);
    }
}
