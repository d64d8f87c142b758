package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.LoadNotice;
import dev.quorate.base.time.DataTime;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.UncomparedMember.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks members for their hashes, and keeps track of each member that cannot be compared. */
final class HashQuery {

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(10);
    private static final long LARGE = 500_000_000;

    /** Hashes are comparable only if they cover the same revisions of the same cluster. */
    private record History(long cluster, long compacted, long revision) {}

    /** @param revision that the members were asked for; 0 for their newest */
    private record Round(long revision, List<Reply<HashKv>> replies) {

        History history(HashKv hash) {
            return new History(
                    hash.header().clusterId(),
                    hash.compactRevision(),
                    revision == 0 ? hash.header().revision() : revision);
        }

        /** The history that most of the hashes cover. */
        Optional<History> common() {
            return replies.stream()
                    .flatMap(reply -> reply.value().stream())
                    .collect(Collectors.groupingBy(this::history, LinkedHashMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey);
        }

        boolean disturbedByCompaction() {
            long compactions = replies.stream()
                    .flatMap(reply -> reply.value().stream())
                    .map(HashKv::compactRevision)
                    .distinct()
                    .count();
            return compactions > 1 || replies.stream().anyMatch(reply -> reply.failedWith(Refusal.COMPACTED));
        }
    }

    private final EtcdClient client;
    private final Map<Endpoint, EndpointStatus> asked = new LinkedHashMap<>();
    private final Map<Endpoint, String> names = new LinkedHashMap<>();
    private final List<UncomparedMember> uncompared = new ArrayList<>();

    HashQuery(EtcdClient client) {
        this.client = client;
    }

    /** How long a member may take to read a database of {@code bytes}. */
    static Duration deadline(Duration atLeast, long bytes) {
        return (atLeast.compareTo(MIN_TIMEOUT) > 0 ? atLeast : MIN_TIMEOUT).plus(DataTime.of(bytes));
    }

    void add(MemberState member) {
        if (!member.healthy()) {
            skip(member.name(), Reason.NOT_SERVING, member.status().isPresent() ? "no leader" : "not responding");
        } else if (member.role() == Role.PROXY) {
            skip(member.name(), Reason.NOT_COMPARABLE, "a gRPC proxy hides the members");
        } else if (has(member.status().orElseThrow())) {
            skip(member.name(), Reason.NOT_COMPARABLE, "another member responds at its client URL");
        } else {
            add(member.name(), member.endpoint().orElseThrow(), member.status().orElseThrow());
        }
    }

    /** A second endpoint of the same member is ignored. */
    void add(String name, Endpoint endpoint, EndpointStatus status) {
        if (status.learner()) {
            skip(name, Reason.LEARNER, "a learner does not report its hash");
        } else if (!has(status)) {
            asked.put(endpoint, status);
            names.put(endpoint, name);
        }
    }

    MemberHashes run(Duration atLeast) throws InterruptedException {
        if (asked.size() < 2) {
            if (!uncompared.isEmpty()) {
                asked.keySet().forEach(this::skipAlone);
            }
            return new MemberHashes(0, Map.of(), RevisionGap.NONE, uncompared);
        }
        long bytes =
                asked.values().stream().mapToLong(EndpointStatus::dbSize).max().orElseThrow();
        if (bytes >= LARGE) {
            LoadNotice.give(
                    "comparing the members' data: each member reads its whole database of %s, which can take minutes"
                            .formatted(ByteSize.text(bytes)));
        }
        Duration deadline = deadline(atLeast, bytes);
        long revision = oldestRevision(asked.values()).orElseThrow();
        Round round = ask(revision, deadline);
        if (round.disturbedByCompaction()) {
            round = askAgain(revision, deadline);
        }
        Map<Endpoint, Integer> hashes = comparable(round, deadline);
        RevisionGap gap = RevisionGap.of(client, asked, endpoint -> {
            if (hashes.containsKey(endpoint)) {
                skip(name(endpoint), Reason.FAILED, "its revision is lower, and a linearizable read failed");
            }
        });
        return new MemberHashes(round.common().map(History::revision).orElse(revision), hashes, gap, uncompared);
    }

    private Round ask(long revision, Duration deadline) throws InterruptedException {
        return new Round(
                revision,
                EndpointQuery.ask(
                        List.copyOf(asked.keySet()),
                        deadline,
                        endpoint -> client.maintenance().hashKv(endpoint, revision, deadline)));
    }

    /** Older releases hash the revision of a compaction only as "the newest", which is comparable while nobody writes. */
    private Round askAgain(long compacted, Duration deadline) throws InterruptedException {
        List<EndpointStatus> now =
                EndpointQuery.ask(List.copyOf(asked.keySet()), MIN_TIMEOUT, client.maintenance()::status).stream()
                        .flatMap(reply -> reply.value().stream())
                        .toList();
        return ask(oldestRevision(now).filter(revision -> revision > compacted).orElse(0L), deadline);
    }

    private static Optional<Long> oldestRevision(Collection<EndpointStatus> statuses) {
        return statuses.stream().map(status -> status.header().revision()).min(Comparator.naturalOrder());
    }

    private Map<Endpoint, Integer> comparable(Round round, Duration deadline) {
        Map<Endpoint, Integer> hashes = new LinkedHashMap<>();
        for (Reply<HashKv> reply : round.replies()) {
            String name = name(reply.endpoint());
            if (reply.late() && reply.took().compareTo(deadline.minusSeconds(1)) >= 0) {
                skip(name, Reason.TIMED_OUT, "no hash received within " + DurationText.text(deadline));
            } else if (reply.value().isEmpty()) {
                skip(name, Reason.FAILED, reply.failure().orElseThrow().what());
            } else if (reply.value().map(round::history).equals(round.common())) {
                hashes.put(reply.endpoint(), reply.value().get().hash());
            } else {
                skip(name, Reason.NOT_COMPARABLE, "the hash covers other revisions or another cluster");
            }
        }
        if (hashes.size() == 1) {
            hashes.keySet().forEach(this::skipAlone);
        }
        return hashes;
    }

    private boolean has(EndpointStatus status) {
        return asked.values().stream()
                .anyMatch(other -> other.header().memberId() == status.header().memberId());
    }

    private String name(Endpoint endpoint) {
        return names.getOrDefault(endpoint, endpoint.text());
    }

    private void skipAlone(Endpoint endpoint) {
        skip(name(endpoint), Reason.ALONE, "no other member to compare with");
    }

    private void skip(String name, Reason reason, String why) {
        uncompared.add(new UncomparedMember(name, reason, why));
    }
}
