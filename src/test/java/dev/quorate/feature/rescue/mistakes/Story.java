package dev.quorate.feature.rescue.mistakes;

import dev.quorate.feature.rescue.mistakes.Mistake.Kind;
import dev.quorate.feature.rescue.mistakes.Mistake.Slip;
import dev.quorate.feature.rescue.mistakes.Mistake.Subject;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The scenario of a seed: a cluster, the mistakes that are made with it, and the host that the operator names.
 *
 * @param size the number of members; during a join, the last one is the joiner
 */
record Story(Cluster cluster, int size, Moment moment, List<Mistake> mistakes, int named) {

    enum Moment {
        FIRST_START,
        JOIN,
        SERVICE
    }

    /** @param longLog whether the log has been compacted, so that a joiner gets a snapshot */
    record Cluster(String version, boolean tls, boolean login, boolean longLog) {}

    static Story of(long seed) {
        var random = new SplittableRandom(seed);
        Moment moment =
                pick(random, List.of(Moment.FIRST_START, Moment.JOIN, Moment.JOIN, Moment.SERVICE, Moment.SERVICE));
        int size = pick(random, moment == Moment.JOIN ? List.of(2, 3, 3, 5) : List.of(1, 2, 3, 3, 3, 5));
        boolean used = moment != Moment.FIRST_START;
        var cluster = new Cluster(
                pick(random, List.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7)),
                random.nextBoolean(),
                used && random.nextInt(4) == 0,
                used && random.nextInt(4) == 0);
        var story = new Story(cluster, size, moment, List.of(), 1 + random.nextInt(size));
        for (int count = 1 + random.nextInt(3); story.mistakes.size() < count; ) {
            Mistake mistake = story.draw(random);
            if (story.allows(mistake)) {
                List<Mistake> more = new ArrayList<>(story.mistakes);
                more.add(mistake);
                story = new Story(cluster, size, moment, List.copyOf(more), story.named);
            }
        }
        return story;
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Mistake draw(SplittableRandom random) {
        Kind kind = pick(random, Kind.of(pick(random, List.of(Subject.values()))));
        int host = moment == Moment.JOIN && random.nextInt(4) > 0 ? size : 1 + random.nextInt(size);
        return new Mistake(
                kind,
                pick(random, kind.slips()),
                kind == Kind.MEMBER_ADD ? size + 1 : host,
                1 + random.nextInt(size),
                kind.canBeConsistent() && random.nextBoolean());
    }

    /** Whether the mistake can be made, and leaves something to repair from: a copy of the keys, and etcd on the named host. */
    private boolean allows(Mistake mistake) {
        Kind kind = mistake.kind();
        int host = mistake.host();
        boolean repeats = mistakes.stream()
                .filter(made -> made.host() == host)
                .anyMatch(made -> made.kind() == kind
                        || (kind.subject() != Subject.SETTING && made.kind().subject() == kind.subject()));
        boolean takesLastCopy = kind.subject() == Subject.DATA
                && moment != Moment.FIRST_START
                && IntStream.rangeClosed(1, founders()).allMatch(each -> each == host || lostData(each));
        if (repeats || takesLastCopy || (mistake.slip() == Slip.COPIED && mistake.other() == host)) {
            return false;
        }
        return switch (kind) {
            case MEMBER_ADD -> moment == Moment.SERVICE;
            case MEMBER_REMOVE -> host <= founders() && founders() > 1;
            case MEMBER_UPDATE, DATA_DELETED, DATA_OLDER -> host <= founders();
            case JOIN_WITHOUT_ADD, JOIN_WITHOUT_START -> moment == Moment.JOIN && host == size;
            case DATA_OF_PEER -> mistake.other() != host && mistake.other() <= founders() && !lostData(mistake.other());
            case HOST_RESET -> host != named;
            default -> true;
        };
    }

    /** The number of members that serve before the mistakes. */
    int founders() {
        return switch (moment) {
            case FIRST_START -> 0;
            case JOIN -> size - 1;
            case SERVICE -> size;
        };
    }

    int hosts() {
        return has(Kind.MEMBER_ADD, size + 1) ? size + 1 : size;
    }

    /** The number of members that the operator wants; they are on the first hosts. */
    int wanted() {
        return mistakes.stream().anyMatch(made -> made.kind() == Kind.MEMBER_ADD && made.consistent())
                ? size + 1
                : size;
    }

    boolean has(Kind kind, int host) {
        return mistakes.stream().anyMatch(made -> made.kind() == kind && made.host() == host);
    }

    boolean lostData(int host) {
        return Kind.of(Subject.DATA).stream().anyMatch(kind -> has(kind, host));
    }

    List<Mistake> about(Subject subject) {
        return mistakes.stream()
                .filter(made -> made.kind().subject() == subject)
                .toList();
    }

    @Override
    public String toString() {
        return "%s, %d of %s%s%s%s, names node%d: %s"
                .formatted(
                        Mistake.word(moment),
                        size,
                        cluster.version(),
                        cluster.tls() ? ", TLS" : "",
                        cluster.login() ? ", login" : "",
                        cluster.longLog() ? ", long log" : "",
                        named,
                        mistakes.stream().map(Mistake::toString).collect(Collectors.joining("; ")));
    }
}
