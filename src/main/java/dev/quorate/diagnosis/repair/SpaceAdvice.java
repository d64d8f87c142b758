package dev.quorate.diagnosis.repair;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.QuotaUse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses between removing the history of a full database and raising its quota. */
public record SpaceAdvice(Repairs repairs, ClusterEvidence evidence) {

    /** etcd warns of a larger quota. */
    private static final long MAX_QUOTA = 8L << 30;

    public RepairOptions options() {
        return CurrentKeys.fillDatabase(evidence)
                ? withoutCompaction()
                : RepairOptions.of(repairs.step(Action.RECOVER_SPACE).losing(Loss.of(Loss.Kind.HISTORY)));
    }

    /** For a database that a compaction does not shrink. */
    public RepairOptions withoutCompaction() {
        return RepairOptions.of(largerQuota().map(this::raiseQuota).orElse(List.of()))
                .or(repairs.step(Action.REDUCE_DATA));
    }

    /** No steps if Quorate may not change settings. The alarm survives the restarts. */
    public List<Advice> raiseQuota(long bytes) {
        boolean alarm = evidence.state()
                .filter(state -> state.raised(Alarm.Type.NOSPACE))
                .isPresent();
        return repairs.setOption(
                        Setting.QUOTA_BACKEND_BYTES,
                        Long.toString(bytes),
                        "raises the quota to " + ByteSize.text(bytes))
                .map(raise -> alarm ? List.of(raise, repairs.step(Action.DISARM_SPACE_ALARM)) : List.of(raise))
                .orElse(List.of());
    }

    /** Twice as much, and no less than any member has. Empty if that is not allowed or not enough, or if a disk is too small for it. */
    private Optional<Long> largerQuota() {
        Map<Endpoint, Long> quotas = evidence.client().serving().quotas();
        return evidence.state()
                .flatMap(state -> QuotaUse.fullest(state, quotas))
                .flatMap(use -> {
                    long doubled = 2 * use.quota() * Math.max(1, Math.round((double) use.size() / use.quota()));
                    long quota = Math.max(Math.min(doubled, MAX_QUOTA), Collections.max(quotas.values()));
                    boolean helps = quota > use.quota()
                            && new QuotaUse(use.member(), use.size(), quota)
                                    .severity()
                                    .isEmpty();
                    return helps && disksHave(quota) ? Optional.of(quota) : Optional.empty();
                });
    }

    private boolean disksHave(long bytes) {
        return evidence.members().stream()
                .flatMap(member -> member.host().stream())
                .noneMatch(host -> host.knowsFree() && host.free() < bytes);
    }
}
