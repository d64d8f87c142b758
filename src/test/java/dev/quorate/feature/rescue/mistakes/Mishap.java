package dev.quorate.feature.rescue.mistakes;

import static dev.quorate.feature.rescue.mistakes.HandMadeCluster.DATA;

import dev.quorate.feature.rescue.mistakes.Mistake.Kind;
import dev.quorate.feature.rescue.mistakes.Mistake.Slip;
import dev.quorate.feature.rescue.mistakes.Mistake.Subject;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Acts out a {@link Story}: builds the cluster, edits settings, changes the membership, handles data, and starts what was touched. */
final class Mishap {

    private static final String PEER_URL = "initial-advertise-peer-urls";
    private static final String LIST = "initial-cluster";
    private static final String OLDER = "/srv/older";

    /** etcd refuses to change the membership until its members have been connected for five seconds. */
    private static final Duration REFUSAL = Duration.ofSeconds(12);

    private final Story story;
    private final HandMadeCluster cluster;
    private final Map<Integer, Map<String, String>> settings = new TreeMap<>();
    private final Map<Integer, String> ids = new TreeMap<>();
    private final Set<Integer> toStart = new TreeSet<>();
    private final List<String> refused = new ArrayList<>();

    Mishap(Story story, HandMadeCluster cluster) {
        this.story = story;
        this.cluster = cluster;
    }

    /** Returns the commands that etcd has refused. */
    List<String> happen() throws IOException {
        for (int host = 1; host <= story.wanted(); host++) {
            cluster.install(host);
            boolean joins = host > story.founders() && story.founders() > 0;
            int listed = joins ? host : story.founders() > 0 ? story.founders() : story.size();
            settings.put(host, cluster.settings(host, listed, joins ? "existing" : "new"));
            if (host > story.founders()) {
                toStart.add(host);
            }
        }
        if (story.founders() > 0) {
            found();
        }
        story.about(Subject.SETTING).forEach(this::edit);
        story.about(Subject.MEMBERSHIP).forEach(this::changeMembership);
        if (story.moment() == Story.Moment.JOIN && !story.has(Kind.JOIN_WITHOUT_ADD, story.size())) {
            add(story.size());
        }
        for (Mistake mistake : story.about(Subject.DATA)) {
            handleData(mistake);
        }
        restart();
        return refused;
    }

    private void found() throws IOException {
        for (int host = 1; host <= story.founders(); host++) {
            cluster.configure(host, settingsOf(host));
            cluster.start(host);
        }
        cluster.fill("early");
        for (int host = 1; host <= story.founders(); host++) {
            cluster.insist(host, "put", "probe", "x");
            ids.put(host, Service.answer(cluster, host).orElseThrow().member());
            if (story.has(Kind.DATA_OLDER, host)) {
                cluster.shell(host, "cp -a %s/member %s".formatted(DATA, OLDER));
            }
        }
        if (story.cluster().longLog()) {
            cluster.lengthenLog();
        }
        cluster.fill("late");
        if (story.cluster().login()) {
            cluster.requireLogin();
        }
        for (int host = 1; host <= story.founders(); host++) {
            cluster.insist(host, "put", "probe", "x");
        }
    }

    private Map<String, String> settingsOf(int host) {
        return Objects.requireNonNull(settings.get(host));
    }

    private String setting(int host, String name) {
        return Objects.requireNonNull(settingsOf(host).get(name));
    }

    private void edit(Mistake mistake) {
        int host = mistake.host();
        toStart.add(host);
        if (mistake.kind() == Kind.ENTRY) {
            String entry = cluster.entry(mistake.other());
            String url = cluster.url(mistake.other(), 2380);
            String copied = entry.replace(url, cluster.url(mistake.other() == 1 ? host : 1, 2380));
            replaceInList(host, entry, slipped(entry, mistake.slip(), copied));
            return;
        }
        String name = Mistake.word(mistake.kind());
        String right = setting(host, name);
        String wrong = slipped(right, mistake.slip(), setting(mistake.other(), name));
        settingsOf(host).put(name, wrong);
        if (mistake.consistent()) {
            settings.keySet().forEach(each -> replaceInList(each, right, wrong));
        }
    }

    private void replaceInList(int host, String right, String wrong) {
        String list = Stream.of(setting(host, LIST).split(","))
                .map(entry -> entry.replace(right, wrong))
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.joining(","));
        settingsOf(host).put(LIST, list);
    }

    /** No address that this returns is outside the hosts' network and loopback. */
    static String slipped(String right, Slip slip, String copied) {
        return switch (slip) {
            case NONE -> right;
            case WRONG -> Map.of("new", "existing", "existing", "new").getOrDefault(right, "old-" + right);
            case EMPTY -> "";
            case COPIED -> copied;
            case SCHEME ->
                right.contains("https:") ? right.replace("https:", "http:") : right.replace("http:", "https:");
            case ADDRESS -> right.replaceFirst("\\.\\d+:", ".99:");
            case LOOPBACK -> right.replaceFirst("//[\\d.]+:", "//127.0.0.1:");
            case PORT -> right.replace(":23", ":24");
        };
    }

    private void changeMembership(Mistake mistake) {
        int host = mistake.host();
        switch (mistake.kind()) {
            case MEMBER_ADD -> add(host);
            case MEMBER_REMOVE -> {
                member("remove", Objects.requireNonNull(ids.get(host)));
                if (mistake.consistent()) {
                    add(host);
                    settingsOf(host).put("initial-cluster-state", "existing");
                    toStart.add(host);
                }
            }
            case MEMBER_UPDATE -> {
                String url = slipped(cluster.url(host, 2380), mistake.slip(), cluster.url(mistake.other(), 2380));
                member("update", Objects.requireNonNull(ids.get(host)), "--peer-urls=" + url);
                if (mistake.consistent()) {
                    settingsOf(host).putAll(Map.of(PEER_URL, url, "listen-peer-urls", url));
                    toStart.add(host);
                }
            }
            default -> {} // something is left undone
        }
    }

    private void add(int host) {
        boolean asEdited = story.mistakes().stream()
                .anyMatch(made ->
                        made.host() == host && made.kind() == Kind.INITIAL_ADVERTISE_PEER_URLS && made.consistent());
        member("add", "node" + host, "--peer-urls=" + (asEdited ? setting(host, PEER_URL) : cluster.url(host, 2380)));
    }

    /** Runs a command of {@code etcdctl member} through a member that stays, if there is one. */
    private void member(String... words) {
        int through = ids.keySet().stream()
                .filter(host -> !story.has(Kind.MEMBER_REMOVE, host))
                .findFirst()
                .orElse(1);
        String[] command = Stream.concat(Stream.of("member"), Stream.of(words)).toArray(String[]::new);
        try {
            Waits.await("member")
                    .atMost(REFUSAL)
                    .until(() -> cluster.etcdctl(through, command).isPresent());
        } catch (ConditionTimeoutException e) {
            refused.add(String.join(" ", command));
        }
    }

    private void handleData(Mistake mistake) throws IOException {
        int host = mistake.host();
        if (mistake.kind() == Kind.HOST_RESET) {
            cluster.reset(host);
            settings.remove(host);
            return;
        }
        toStart.add(host);
        cluster.stop(host);
        cluster.shell(host, "rm -rf %s/member".formatted(DATA));
        switch (mistake.kind()) {
            case DATA_OLDER -> cluster.shell(host, "mv %s %s/member".formatted(OLDER, DATA));
            case DATA_OF_PEER -> {
                Path copy = cluster.file(host, DATA);
                Shell.run(copy, List.of("cp", "-a", cluster.file(mistake.other(), DATA + "/member") + "", "."));
                cluster.shell(host, "chown -R etcd:etcd " + DATA);
            }
            case DATA_FOREIGN -> {
                Map<String, String> alone = cluster.settings(host, host, "new");
                alone.putAll(Map.of(LIST, cluster.entry(host), "initial-cluster-token", "staging"));
                cluster.configure(host, alone);
                cluster.start(host);
                cluster.insist(host, "put", "/staging/key", "x");
                cluster.stop(host);
            }
            default -> {} // deleted
        }
    }

    private void restart() throws IOException {
        toStart.removeIf(host -> story.has(Kind.JOIN_WITHOUT_START, host) || !settings.containsKey(host));
        for (int host : settings.keySet()) {
            cluster.configure(host, settingsOf(host));
        }
        toStart.forEach(cluster::stop);
        toStart.forEach(cluster::start);
    }
}
