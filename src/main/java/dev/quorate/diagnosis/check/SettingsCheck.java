package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.settings.SettingFinding;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Location;

/** Finds settings that differ between the members, or that are written but have no effect. */
final class SettingsCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (SettingFinding found : cluster.evidence().settings().findings()) {
            Location where = found.member().isEmpty() ? Location.NONE : new Location.Named(found.member());
            findings.add(new Finding(found.severity(), where, found.text(), found.remedy()));
        }
    }
}
