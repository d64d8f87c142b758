package dev.quorate.change.operation;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.model.pki.PkiStore;

/**
 * What a plan may do only if the operator allows it.
 *
 * @param park whether to move aside data of another etcd where a member is to be installed
 * @param outage whether to restart a member even if the cluster has no quorum meanwhile
 * @param passphrases for the CA's key, if it is encrypted
 */
public record PlanOptions(boolean park, boolean outage, PassphraseSource passphrases) {

    public static final PlanOptions NONE = new PlanOptions(false, false, PkiStore.NO_PASSPHRASE);

    /** Options that allow nothing. */
    public static PlanOptions of(PassphraseSource passphrases) {
        return new PlanOptions(false, false, passphrases);
    }

    public PlanOptions withPark(boolean allowed) {
        return new PlanOptions(allowed, outage, passphrases);
    }

    public PlanOptions withOutage(boolean allowed) {
        return new PlanOptions(park, allowed, passphrases);
    }
}
