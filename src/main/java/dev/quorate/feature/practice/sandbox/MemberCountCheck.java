package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;

/** Warns that an even number of members tolerates no more failures than one member less. */
final class MemberCountCheck implements Check<SandboxRequest> {

    @Override
    public void check(SandboxRequest request, Findings findings) {
        int size = request.size();
        if (size % 2 == 1) {
            return;
        }
        int survives = new Quorum(size, size).toleranceAtBest();
        findings.warning(
                "%d members tolerate the loss of %d, no more than %d do".formatted(size, survives, size - 1),
                "an odd number is better: --members " + (size + 1));
    }
}
