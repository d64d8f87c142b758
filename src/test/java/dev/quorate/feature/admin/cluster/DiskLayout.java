package dev.quorate.feature.admin.cluster;

import dev.quorate.testing.hosts.TestHosts;
import java.util.List;

/** The ways in which operators give etcd a disk. Disks are small file systems in memory, with the lost+found of a new one. */
enum DiskLayout {
    PLAIN("true", "/", "/"),
    MOUNT_POINT("disk /var/lib/etcd 900", "/var/lib/etcd", "/var/lib/etcd"),
    LINK("disk /disk 900; mkdir /disk/etcd; ln -s /disk/etcd /var/lib/etcd", "/disk", "/disk"),
    /** The disk of the log belongs to root. */
    SEPARATE_LOG("disk /wal 900", "/", "/wal"),
    /** Has room for a member, but not for a second copy of it. */
    NEARLY_FULL("disk /var/lib/etcd 300", "/var/lib/etcd", "/var/lib/etcd");

    private static final String DISK =
            "disk() { mkdir -p $1; mount -t tmpfs -o size=$2m,mode=755 disk $1; mkdir -m 700 $1/lost+found; }; ";

    private final String setup;
    private final String dataDisk;
    private final String logDisk;

    DiskLayout(String setup, String dataDisk, String logDisk) {
        this.setup = setup;
        this.dataDisk = dataDisk;
        this.logDisk = logDisk;
    }

    /** Runs {@code script} on a host; it can call {@code disk DIRECTORY MEGABYTES}. */
    static String run(TestHosts hosts, String host, String script) {
        return hosts.run(host, "sh", "-ec", DISK + script);
    }

    void setUp(TestHosts hosts, String host) {
        run(hosts, host, setup);
    }

    /** For the cluster file. */
    String settings() {
        return this == SEPARATE_LOG ? "configuration: {options: {wal-dir: /wal/etcd}}\n" : "";
    }

    /** The mount points that the database and the log belong on. */
    List<String> disks() {
        return List.of(dataDisk, logDisk);
    }

    /** The mount points of the database and the log that etcd has open on {@code host}. */
    static List<String> disksInUse(TestHosts hosts, String host) {
        return run(hosts, host, """
            for pattern in '*/snap/db' '*.wal'; do
                file=$(find /proc/$(systemctl show -p MainPID --value etcd)/fd -lname "$pattern" -printf '%l\\n' 2>/dev/null | head -n 1)
                findmnt -no TARGET -T "$file"
            done
            """).lines().toList();
    }
}
