package dev.quorate.feature.practice.drill;

import java.util.Locale;
import java.util.Set;

/** The drills, each with its disaster and the members that it hits. */
enum Drill {
    DISK_LOST("one member has lost its disk", Victims.FOLLOWER, new DiskLoss()),
    HOST_LOST("the host of one member is permanently lost", Victims.FOLLOWER, new HostLoss()),
    QUORUM_LOST("all members except one have lost their disks", Victims.ALL_BUT_ONE, new DiskLoss()),
    ALL_LOST("all hosts are lost, and only a snapshot remains", Victims.ALL, new HostLoss()),
    NO_SPACE("the database has reached its quota", Victims.ALL, new FullDatabase()),
    CERTIFICATES_EXPIRED("all certificates have expired", Victims.ALL, new CertificateExpiry()),
    CA_ROTATED(
            "members trust a new CA that did not sign their certificates", Victims.ALL_BUT_ONE, new WrongAuthority()),
    KEYS_DELETED("a prefix was deleted by mistake", Victims.NONE, new PrefixDeletion()),
    CORRUPT_MEMBER("the database of one member contains a wrong value", Victims.FOLLOWER, DataDamage.DATABASE),
    NETWORK_SPLIT("a network partition isolates one member", Victims.FOLLOWER, new NetworkPartition()),
    SNAPSHOT_DAMAGED("all disks are lost, and two snapshots are damaged", Victims.ALL, new SnapshotDamage()),
    UPGRADE_STOPPED("an upgrade stopped after the first member", Victims.FOLLOWER, new PartialUpgrade()),
    TWO_CLUSTERS("a member started a second cluster with the same token", Victims.FOLLOWER, new SecondCluster()),
    LOCKED_OUT("authentication is enabled, and root's password is lost", Victims.NONE, new LostPassword()),
    FAILING_DISK("the leader crashed, and its disk returns wrong data", Victims.LEADER, DataDamage.LOG),
    ALL_DAMAGED("the databases and logs of all members are damaged", Victims.ALL, new DatabaseDamage());

    /** Typed in place of a name, to get a drill whose cause is kept secret. */
    static final String RANDOM = "random";

    private final String text;
    private final Victims victims;

    @SuppressWarnings("ImmutableEnumChecker") // disasters have no state
    private final Disaster disaster;

    Drill(String text, Victims victims, Disaster disaster) {
        this.text = text;
        this.victims = victims;
        this.disaster = disaster;
    }

    /** As it is typed: {@code disk-lost}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String text() {
        return text;
    }

    Victims victims() {
        return victims;
    }

    Disaster disaster() {
        return disaster;
    }

    /** Whether it takes away nodes, or changes certificates, versions or logins: those of static pods belong to kubeadm. */
    boolean needsOwnHosts() {
        return Set.of(HOST_LOST, ALL_LOST, CERTIFICATES_EXPIRED, CA_ROTATED, UPGRADE_STOPPED, LOCKED_OUT)
                .contains(this);
    }

    /** Whether no member keeps its data, so that no repair can keep the writes after the snapshot. */
    boolean leavesOnlySnapshot() {
        return this == ALL_LOST || this == SNAPSHOT_DAMAGED;
    }
}
