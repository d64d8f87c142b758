package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.UncomparedMember;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the data of the voting members with etcdctl on their own hosts; see {@link StatusOverSsh}. */
final class HashesOverSsh {

    private static final Duration TIMEOUT = Duration.ofSeconds(35);
    private static final Pattern ANSWER =
            Pattern.compile("(?s)\"Revision\" : (\\d{1,18}).*\"hash\":(\\d{1,10}),\"compact_revision\":(-?\\d{1,18})");

    private HashesOverSsh() {}

    /** Nothing is compared unless all of them answer. etcdctl has no login, so with authentication the comparison counts as failed. */
    static MemberHashes of(List<NodeLayout> layouts, ClusterState state, Clock working) throws InterruptedException {
        List<MemberState> voters =
                state.members().stream().filter(MemberState::votes).toList();
        if (voters.size() < 2
                || !voters.stream().allMatch(MemberState::healthy)
                || state.versions().size() > 1) {
            return MemberHashes.NONE;
        }
        List<String> names = voters.stream().map(MemberState::name).toList();
        String revision = Long.toString(revisions(voters).getMin());
        List<NodeLayout> hosts = layouts.stream()
                .filter(layout -> names.contains(layout.member().name()))
                .toList();
        Map<String, String> answers = new HashMap<>();
        List<UncomparedMember> refused = new ArrayList<>();
        HostAnswers.await(hosts, working, TIMEOUT, layout -> ask(layout, revision))
                .forEach((name, reply) -> {
                    answers.put(name, reply.value().orElse(""));
                    if (reply.failure()
                            .filter(why -> why.refusal().isAboutLogin())
                            .isPresent()) {
                        refused.add(new UncomparedMember(
                                name, UncomparedMember.Reason.FAILED, "only root can compare the data"));
                    }
                });
        return refused.isEmpty()
                ? withLearners(compared(voters, answers), state)
                : new MemberHashes(0, Map.of(), RevisionGap.NONE, refused);
    }

    private static MemberHashes withLearners(MemberHashes voters, ClusterState state) {
        List<UncomparedMember> learners = state.members().stream()
                .filter(member -> !member.votes() && member.member().started())
                .map(member -> new UncomparedMember(
                        member.name(), UncomparedMember.Reason.LEARNER, "a learner does not report its hash"))
                .toList();
        return voters.hashes().isEmpty()
                ? voters
                : new MemberHashes(voters.revision(), voters.hashes(), voters.gap(), learners);
    }

    /** A linearizable read tells a member that lacks writes from one that is only late. */
    static String ask(NodeLayout layout, String revision) throws InterruptedException {
        String read = StatusOverSsh.ask(
                layout,
                why -> {
                    throw new OperatorException(why);
                },
                "get",
                "health",
                "--keys-only",
                "--write-out=fields");
        return read.isEmpty()
                ? ""
                : read
                        + StatusOverSsh.ask(
                                layout,
                                "endpoint",
                                "hashkv",
                                "--rev",
                                revision,
                                "--write-out=json",
                                "--command-timeout=25s");
    }

    /** @param answers by the name of the member */
    static MemberHashes compared(List<MemberState> voters, Map<String, String> answers) {
        LongSummaryStatistics revisions = revisions(voters);
        Map<Endpoint, Integer> hashes = new LinkedHashMap<>();
        Map<Endpoint, Long> behind = new LinkedHashMap<>();
        Set<String> compactions = new HashSet<>();
        for (MemberState member : voters) {
            Matcher answer = ANSWER.matcher(answers.getOrDefault(member.name(), ""));
            if (!answer.find()) {
                return MemberHashes.NONE;
            }
            Endpoint endpoint = member.endpoint().orElseThrow();
            long current = Long.parseLong(answer.group(1));
            if (current < revisions.getMax()) {
                behind.put(endpoint, current);
            }
            hashes.put(endpoint, (int) Long.parseLong(answer.group(2)));
            compactions.add(answer.group(3));
        }
        // A hash covers the history since the last compaction.
        return compactions.size() > 1 && behind.isEmpty()
                ? MemberHashes.NONE
                : new MemberHashes(
                        revisions.getMin(),
                        hashes,
                        new RevisionGap(revisions.getMax(), behind, voters.size()),
                        List.of());
    }

    private static LongSummaryStatistics revisions(List<MemberState> voters) {
        return voters.stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(status -> status.header().revision())
                .summaryStatistics();
    }
}
