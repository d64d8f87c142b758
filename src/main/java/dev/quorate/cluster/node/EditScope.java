package dev.quorate.cluster.node;

/** How much of an adopted member's configuration a plan changes. */
public enum EditScope {
    /** Every difference from the cluster file. */
    EVERYTHING,
    /**
     * What a repair or an upgrade depends on: names, addresses, directories, certificates and the program. Other options, and the
     * settings of the unit, keep the values that the host has, because its owners may have changed them since the adoption.
     */
    ESSENTIALS
}
