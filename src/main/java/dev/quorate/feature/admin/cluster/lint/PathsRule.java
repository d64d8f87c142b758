package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import java.nio.file.Path;
import java.util.List;

/** Checks where data, certificates and programs are placed on a host. */
final class PathsRule implements Check<ClusterSpec> {

    private static final List<Path> FLEETING = List.of(Path.of("/tmp"), Path.of("/run"), Path.of("/dev/shm"));
    private static final List<Path> OF_PACKAGES =
            List.of(Path.of("/lib/systemd/system"), Path.of("/usr/lib/systemd/system"));

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        Path data = spec.configuration().dataDirectory().normalize();
        Path certificates = spec.certificates().directory().normalize();
        if (certificates.startsWith(data)) {
            findings.warning(
                    "certificates.directory",
                    "the certificates are inside the data directory, so clearing or restoring the data would"
                            + " remove them",
                    "use another directory, such as /etc/etcd/pki");
        }
        boolean file = spec.configuration().form() != Form.FLAGS;
        if (file && spec.configuration().file().normalize().startsWith(data)) {
            findings.warning(
                    "configuration.file",
                    "the configuration file is inside the data directory, so restoring the data would remove the file",
                    "use another location, such as "
                            + spec.configuration().form().defaultFile());
        }
        if (FLEETING.stream().anyMatch(data::startsWith)) {
            findings.blocker(
                    "configuration.data-directory",
                    data + " is cleared at boot, so the data would be lost",
                    "use a directory on a persistent disk, such as /var/lib/etcd");
        }
        if (OF_PACKAGES.stream().anyMatch(spec.service().file()::startsWith)) {
            findings.note(
                    "service.file",
                    "the unit is in the directory for packaged units, so a package update may overwrite it",
                    "put the unit in /etc/systemd/system");
        }
        programs(spec, findings);
    }

    /**
     * Debian and others have {@code sbin} only on the {@code PATH} of root; a profile adds the directory for other
     * users.
     */
    private static void programs(ClusterSpec spec, Findings findings) {
        Path directory = spec.etcd().directory();
        if (directory.endsWith("sbin")
                && spec.etcd().programs().contains("etcdctl")
                && spec.profile().isEmpty()) {
            findings.note(
                    "etcd.directory",
                    directory + " is only on the PATH of root, so other users will not find etcdctl",
                    "install the binaries in /usr/local/bin, or add a \"profile\" section, which adds the"
                            + " directory to the PATH");
        }
    }
}
