package dev.quorate.change.operation;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.model.pki.PkiStore;

/**
 * What a plan may do only if the operator allows it.
 *
 * @param park whether to move aside data of another etcd where a member is to be installed
 * @param outage whether to restart a member even if the cluster has no quorum meanwhile
 * @param passphrases for the CA's key, if it is encrypted
 * @param recovering whether the plan is part of the recovery that is on record
 * @param comparing whether the plan only compares the hosts with the cluster file, and so has a step of its own for each file
 */
public record PlanOptions(
        boolean park, boolean outage, PassphraseSource passphrases, boolean recovering, boolean comparing) {

    public PlanOptions(boolean park, boolean outage, PassphraseSource passphrases) {
        this(park, outage, passphrases, false, false);
    }

    public static final PlanOptions NONE = new PlanOptions(false, false, PkiStore.NO_PASSPHRASE);
    public static final PlanOptions COMPARISON = new PlanOptions(false, false, PkiStore.NO_PASSPHRASE, false, true);

    /** Options that allow nothing. */
    public static PlanOptions of(PassphraseSource passphrases) {
        return new PlanOptions(false, false, passphrases);
    }

    public PlanOptions withPark(boolean allowed) {
        return new PlanOptions(allowed, outage, passphrases, recovering, comparing);
    }

    public PlanOptions withOutage(boolean allowed) {
        return new PlanOptions(park, allowed, passphrases, recovering, comparing);
    }

    public PlanOptions asRecovery() {
        return new PlanOptions(park, outage, passphrases, true, comparing);
    }
}
