package dev.quorate.feature.rescue.mistakes;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ground truth: what etcdctl gets from the wanted members.
 *
 * @param writable the hosts through which a write has succeeded
 */
record Service(int wanted, Map<Integer, Answer> writable) {

    /** Longer than a restart by systemd and an election. */
    private static final Duration SETTLING = Duration.ofSeconds(9);

    /** @param listed the IDs in its member list */
    record Answer(String cluster, String member, Set<String> listed, boolean hasKeys) {}

    /** Asks until all is well, is as it was {@code earlier}, or has had the time to settle. */
    static Service of(HandMadeCluster cluster, int wanted, Optional<Service> earlier) throws InterruptedException {
        Instant end = Instant.now().plus(SETTLING);
        while (true) {
            boolean last = Instant.now().isAfter(end);
            Service service = ask(cluster, wanted);
            if (last || service.whole() || earlier.equals(Optional.of(service))) {
                return service;
            }
            Thread.sleep(500);
        }
    }

    private static Service ask(HandMadeCluster cluster, int wanted) {
        List<CompletableFuture<Optional<Answer>>> answers = IntStream.rangeClosed(1, wanted)
                .mapToObj(
                        host -> CompletableFuture.supplyAsync(() -> answer(cluster, host), Thread::startVirtualThread))
                .toList();
        Map<Integer, Answer> writable = new TreeMap<>();
        IntStream.rangeClosed(1, wanted)
                .forEach(host -> answers.get(host - 1).join().ifPresent(answer -> writable.put(host, answer)));
        return new Service(wanted, writable);
    }

    static Optional<Answer> answer(HandMadeCluster cluster, int host) {
        return cluster.etcdctl(host, "put", "probe", "x", "-w", "json")
                .flatMap(put -> cluster.etcdctl(host, "member", "list", "-w", "json")
                        .flatMap(list -> cluster.servesKeys(host)
                                .map(hasKeys -> new Answer(
                                        ids("cluster_id", put).getFirst(),
                                        ids("member_id", put).getFirst(),
                                        Set.copyOf(ids("ID", list)),
                                        hasKeys))));
    }

    private static List<String> ids(String field, String json) {
        return Pattern.compile("\"" + field + "\":(\\d+)")
                .matcher(json)
                .results()
                .map(found -> Long.toHexString(Long.parseUnsignedLong(found.group(1))))
                .toList();
    }

    /** The wanted members, and no others, are one cluster that has all keys. */
    boolean whole() {
        return writable.size() == wanted
                && writable.values().stream()
                        .allMatch(one -> one.hasKeys() && one.listed().size() == wanted && complete(one));
    }

    /** Whether "healthy" is true of the cluster of the named host or, if that takes no write, of any that has the keys. */
    boolean healthyFrom(int named) {
        Collection<Answer> meant = writable.containsKey(named) ? List.of(writable.get(named)) : writable.values();
        return meant.stream().anyMatch(one -> one.hasKeys() && complete(one));
    }

    /** Whether most of the wanted members take writes in one cluster that has the keys. */
    boolean available() {
        return writable.values().stream()
                .anyMatch(one -> one.hasKeys() && serving(one).size() > wanted / 2);
    }

    private boolean complete(Answer answer) {
        return serving(answer).equals(answer.listed());
    }

    private Set<String> serving(Answer with) {
        return writable.values().stream()
                .filter(answer -> answer.cluster().equals(with.cluster()))
                .map(Answer::member)
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return "%d wanted; writable: %s".formatted(wanted, writable);
    }
}
