package dev.quorate.diagnosis.repair;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.session.health.QuotaUse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses between removing the history of a full database and raising its quota. */
public record SpaceAdvice(Repairs repairs, ClusterEvidence evidence) {

    /** etcd warns of a larger quota. */
    private static final long MAX_QUOTA = 8L << 30;

    private static final String QUOTA = Setting.QUOTA_BACKEND_BYTES.flag();

    public RepairOptions options() {
        RepairOptions usual = CurrentKeys.fillDatabase(evidence)
                ? withoutCompaction()
                : RepairOptions.of(repairs.step(Action.RECOVER_SPACE).losing(Loss.of(Loss.Kind.HISTORY)));
        return evidence.state()
                .flatMap(state ->
                        QuotaUse.fullest(state, evidence.client().serving().quotas()))
                .filter(use -> use.severity().isPresent())
                .flatMap(use -> intendedQuota(use).map(larger -> raiseTo(larger, use)))
                .orElse(RepairOptions.NONE)
                .orElse(usual);
    }

    /** A quota with which the member would have room, and that another member has, or that is written for it without effect. */
    private Optional<SettingEntry> intendedQuota(QuotaUse use) {
        SettingComparison settings = evidence.settings();
        Stream<SettingEntry> written = settings.of(use.member()).stream().flatMap(member -> member.entries().stream());
        Stream<SettingEntry> others = settings.members().stream().flatMap(member -> member.effective(QUOTA).stream());
        return Stream.concat(written, others)
                .filter(entry -> entry.setting().equals(QUOTA) && bytes(entry) > use.quota())
                .filter(entry -> new QuotaUse(use.member(), use.size(), bytes(entry))
                        .severity()
                        .isEmpty())
                .findFirst();
    }

    private RepairOptions raiseTo(SettingEntry larger, QuotaUse use) {
        List<String> small = evidence.settings().members().stream()
                .filter(member -> member.effective(QUOTA)
                        .filter(entry -> bytes(entry) < bytes(larger))
                        .isPresent())
                .map(ObservedSettings::member)
                .toList();
        boolean inEffect = larger.status() == SettingEntry.Status.IN_EFFECT;
        String how = inEffect
                ? "raise %s to %s, as on the other members, and restart the member".formatted(QUOTA, larger.value())
                : "to get %s=%s, %s".formatted(QUOTA, larger.value(), SettingComparison.remedy(larger));
        boolean alarm = evidence.state().orElseThrow().raised(Alarm.Type.NOSPACE);
        String rest = (small.size() > 1 ? " (one at a time)" : "") + (alarm ? "; then run 'alarm disarm'" : "");
        return RepairOptions.of(
                        inEffect && isInClusterFile(use)
                                ? raiseQuota(Collections.max(
                                        evidence.client().serving().quotas().values()))
                                : List.of())
                .or(repairs.step(Action.CHANGE_SETTING, small, how + rest));
    }

    /** A quota that has another source may override the one that {@code cluster up} writes. */
    private boolean isInClusterFile(QuotaUse use) {
        return evidence.members().stream()
                .filter(member -> member.name().equals(use.member()))
                .flatMap(member -> new RosterRow(evidence, member).wanted().stream())
                .anyMatch(wanted ->
                        wanted.get(Setting.QUOTA_BACKEND_BYTES).equals(Optional.of(Long.toString(use.quota()))));
    }

    private static long bytes(SettingEntry quota) {
        return quota.value().matches("\\d{1,18}") ? Long.parseLong(quota.value()) : 0;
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
