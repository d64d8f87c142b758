package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.MemberNames;
import dev.quorate.change.operation.EtcdVersionFlag;
import dev.quorate.kernel.command.Flag;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Flags of {@code pki lint} that say by which hosts members are reached. */
final class LintFlags {

    static final Flag<List<MemberNames>> MEMBERS = Flag.repeated(
            "member", PkiValues.MEMBER, "a member with its names and addresses (default: all known members)");
    static final Flag<List<Path>> CONFIGURATIONS = Flag.repeated(
            "config", PkiValues.FILE, "a member's configuration: a YAML file, an environment file or a systemd unit");
    static final Flag<Optional<EtcdVersion>> ETCD_VERSION = EtcdVersionFlag.of(
            "etcd version that reads the configurations (default: the version in the cluster file, or"
                    + " any version)");
    static final Flag<Boolean> OFFLINE = Flag.bool("offline", "does not query the members or their hosts");

    private LintFlags() {}
}
