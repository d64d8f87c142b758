package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MetricsPeriod;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds members whose users and roles may differ. The hash of the data covers only the keys. */
final class AuthRevisionCheck implements DoctorCheck {

    private static final String REVISION = "etcd_debugging_auth_revision";

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Map<String, MetricsPeriod> members = new TreeMap<>();
        cluster.members().stream()
                .filter(member -> member.state().healthy())
                .forEach(member -> member.metrics().ifPresent(period -> members.put(member.name(), period)));
        difference(members)
                .ifPresent(text -> findings.warning(
                        "the revision of users and roles differs between the members (" + text
                                + "), so one may refuse writes that the others apply",
                        "save a snapshot, then run member replace for the member that differs"));
    }

    /** Empty while users or roles are being changed. */
    static Optional<String> difference(Map<String, MetricsPeriod> members) {
        Map<String, Long> revisions = new TreeMap<>();
        members.forEach((name, period) ->
                period.after().value(REVISION).ifPresent(value -> revisions.put(name, value.longValue())));
        boolean steady = members.values().stream()
                .allMatch(period ->
                        period.before().value(REVISION).equals(period.after().value(REVISION)));
        return steady && Set.copyOf(revisions.values()).size() > 1
                ? Optional.of(revisions.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue())
                        .collect(Collectors.joining(", ")))
                : Optional.empty();
    }
}
