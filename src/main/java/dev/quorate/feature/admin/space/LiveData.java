package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds out whether the current keys alone exceed the quota of a member, so that no compaction can make room. */
record LiveData(EtcdClient client, List<MemberSpace> members) {

    /** Empty if the keys may fit, or cannot be read: a doubt must not keep a cluster from accepting writes again. */
    Optional<StepState.Blocked> refusal() throws InterruptedException {
        long used = members.stream().mapToLong(MemberSpace::used).min().orElse(0);
        Optional<Long> smallest =
                members.stream().flatMap(member -> member.quota().stream()).min(Long::compare);
        if (smallest.isEmpty() || used < smallest.get()) {
            return Optional.empty();
        }
        try {
            long quota = smallest.get();
            boolean exceeded = KeySample.of(client.keys(), _ -> false).stored() > quota / 2 && exceed(quota);
            return exceeded ? Optional.of(blocked(quota, used)) : Optional.empty();
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** An estimate is not enough to refuse, so this reads the values, up to the quota. */
    private boolean exceed(long quota) {
        return CurrentKeys.sizeUntil(client, size -> size >= quota) >= quota;
    }

    private StepState.Blocked blocked(long quota, long used) {
        String small = names(quota);
        String reason =
                "the current keys alone need more than the quota of %s (%s), so removing the history would not make room"
                        .formatted(small, MemberSpace.sizeText(quota));
        return members.stream()
                .flatMap(member -> member.quota().stream())
                .filter(other -> other > used)
                .max(Long::compare)
                .map(larger -> new StepState.Blocked(
                        "%s; the quota of %s is %s".formatted(reason, names(larger), MemberSpace.sizeText(larger)),
                        "raise quota-backend-bytes to %d on %s, and restart etcd there".formatted(larger, small)))
                .orElseGet(() -> new StepState.Blocked(
                        reason,
                        "raise quota-backend-bytes well above %s on every member, and restart them one at a time; or delete keys ('space' shows the largest prefixes)"
                                .formatted(MemberSpace.sizeText(used))));
    }

    private String names(long quota) {
        return members.stream()
                .filter(member -> member.quota().equals(Optional.of(quota)))
                .map(MemberSpace::member)
                .collect(Collectors.joining(", "));
    }
}
