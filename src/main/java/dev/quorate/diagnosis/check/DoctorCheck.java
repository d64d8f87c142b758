package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Check;

/** A check of {@code doctor}. It makes no requests, and is listed in {@link DoctorChecks}. */
interface DoctorCheck extends Check<ExaminedCluster> {}
