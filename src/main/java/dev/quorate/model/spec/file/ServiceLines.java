package dev.quorate.model.spec.file;

import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import dev.quorate.model.spec.ServiceSpec.Restart;
import java.nio.file.Path;

/** Writes {@code service:}. */
final class ServiceLines {

    private ServiceLines() {}

    static Lines of(ServiceSpec service) {
        if (service.statefulSet().isPresent()) {
            return StatefulSetSection.lines(
                    new Lines("  ").set("manager", Words.of(service.manager())),
                    service.statefulSet().get());
        }
        Lines lines = new Lines("  ")
                .word(
                        "manager",
                        Words.of(service.manager()),
                        "systemd",
                        service.hasPods()
                                ? "kubeadm's manifests, run by the kubelet"
                                : service.hasContainers()
                                        ? "Docker or Podman"
                                        : "or process: on this machine, without root");
        return service.hasUnits() ? unit(lines, service) : lines;
    }

    static Lines unit(Lines lines, ServiceSpec service) {
        ServiceSpec base = ServiceSpec.DEFAULT;
        Account account = service.account();
        Restart restart = service.restart();
        return lines.word("name", service.name(), base.name(), "")
                .word("file", service.file(), Path.of("/etc/systemd/system", service.unit()), "")
                .word("description", service.description(), base.description(), "")
                .words("documentation", service.documentation(), base.documentation(), "")
                .word("user", account.user(), base.account().user(), "created as a system account if missing")
                .word("group", account.group(), account.user(), "")
                .optional("home", account.home().map(Path::toString), "/var/lib/etcd", "not created by default")
                .word("shell", account.shell(), base.account().shell(), "")
                .word("restart", restart.policy(), base.restart().policy(), "")
                .word(
                        "restart-delay",
                        Lines.delay(restart.delay()),
                        Lines.delay(base.restart().delay()),
                        "")
                .optional(
                        "start-limit-interval", restart.limitInterval().map(Lines::delay), "0s", "0s: keep restarting")
                .words("after", service.after(), base.after(), "")
                .setting("open-files", openFiles(service), openFiles(base), "");
    }

    private static String openFiles(ServiceSpec service) {
        return service.openFiles().isPresent()
                ? Integer.toString(service.openFiles().getAsInt())
                : "";
    }
}
