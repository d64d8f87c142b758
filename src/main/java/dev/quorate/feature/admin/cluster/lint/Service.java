package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;

/** Checks the systemd unit and the user it runs as. */
final class Service implements Check<ClusterSpec> {

    private static final int FEW_FILES = 4096;

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        ServiceSpec service = spec.service();
        if (!service.hasUnits()) {
            return;
        }
        if (service.account().user().equals("root")) {
            findings.warning(
                    "service.user", "etcd runs as root, which it does not need", "give it an account of its own: etcd");
        }
        if (service.account().shell().equals(Path.of("/bin/nologin"))) {
            findings.warning(
                    "service.shell", "few systems have a /bin/nologin", "write /usr/sbin/nologin or /sbin/nologin");
        }
        if (service.restart().policy().equals("no")) {
            findings.warning("service.restart", "a member that crashed stays down", "use on-failure");
        }
        if (service.after().equals(List.of("network.target"))) {
            findings.note(
                    "service.after", "network.target is reached before the network is up", "use network-online.target");
        }
        if (service.openFiles().isPresent() && service.openFiles().getAsInt() < FEW_FILES) {
            findings.warning(
                    "service.open-files",
                    service.openFiles().getAsInt() + " open files are not enough: each client uses one",
                    "use 65536");
        }
        if (!service.file().endsWith(service.unit())) {
            findings.blocker(
                    "service.file",
                    "systemd knows a unit by its file: " + service.file().getFileName() + " is not " + service.unit(),
                    "name the file " + service.unit());
        }
    }
}
