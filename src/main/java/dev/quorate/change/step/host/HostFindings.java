package dev.quorate.change.step.host;

import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.HostNeeds.Neighbour;
import dev.quorate.cluster.node.HostNeeds.Room;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ServiceSpec.Account;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Judges what was found on a host. Collects all problems, each with a remedy. */
final class HostFindings {

    /**
     * The first version with {@code systemctl show --value} and with {@code StartLimitIntervalSec=} in units; everything else
     * that is used is older (systemctl(1), systemd.unit(5)).
     */
    private static final int OLDEST_SYSTEMD = 230;

    private final List<String> faults = new ArrayList<>();
    private final Set<String> remedies = new LinkedHashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private boolean differs;
    private boolean unfit;

    void fault(String what, String remedy) {
        if (!faults.contains(what)) {
            faults.add(what);
        }
        remedies.add(remedy);
    }

    /** Whether it makes sense to check the host further. */
    boolean clean() {
        return !unfit;
    }

    /** @param found what to report about the host if there are no problems */
    StepState state(String found) {
        if (faults.isEmpty()) {
            return new StepState.Done(found, warnings, differs);
        }
        return StepState.blocked(String.join("; ", faults), String.join("; ", remedies));
    }

    /** Compares {@code inspection} with {@code needs}. If systemd or a program is missing, nothing else is checked. */
    void judge(HostInspection inspection, HostNeeds needs, String member) {
        if (needs.systemd() && !judgeSystem(inspection)) {
            return;
        }
        needs.account().ifPresent(account -> judge(inspection, account));
        needs.room().forEach(room -> judge(inspection, room));
        for (Neighbour neighbour : needs.neighbours()) {
            neighbour
                    .names()
                    .forEach(name -> judgeName(
                            inspection, neighbour, name, neighbour.member().equals(member)));
            neighbour.ports().forEach(port -> judgeReach(inspection, neighbour, port));
        }
        if (needs.systemd()) {
            inspection
                    .find("mount", "/tmp")
                    .ifPresent(noexec -> warnings.add(
                            "/tmp is mounted noexec, which is harmless because no etcd binary is run from there"));
        }
    }

    /** Returns whether the rest of the inspection can be used. */
    private boolean judgeSystem(HostInspection inspection) {
        Optional<String> missing = inspection.find("missing", ".");
        if (missing.isPresent()) {
            unfit = true;
            fault(
                    "the host lacks programs that Quorate needs: "
                            + missing.get().replace(" ", ", "),
                    "install them on the host");
            return false;
        }
        if (inspection.find("init", ".").isEmpty()) {
            unfit = true;
            fault(
                    "the host does not run systemd",
                    "use a host that runs systemd, not a container without an init system");
            return false;
        }
        if (systemdVersion(inspection) < OLDEST_SYSTEMD) {
            unfit = true;
            fault(
                    "systemd %d is too old; Quorate requires systemd %d or newer"
                            .formatted(systemdVersion(inspection), OLDEST_SYSTEMD),
                    "upgrade the host to a newer release of its distribution");
        }
        if (!inspection.find("uid", ".").equals(Optional.of("0"))) {
            unfit = true;
            fault("commands do not run as root on this host", "connect as root, or set sudo in the cluster file");
        }

        return true;
    }

    /** The version of systemd; an unknown one counts as new enough. */
    private static int systemdVersion(HostInspection inspection) {
        return inspection
                .find("systemd", ".")
                .filter(version -> version.matches("\\d{1,6}"))
                .map(Integer::parseInt)
                .orElse(OLDEST_SYSTEMD);
    }

    /** Warns if an existing account differs. It is not changed, because others may use it. */
    private void judge(HostInspection inspection, Account account) {
        String[] present = inspection.find("account", account.user()).orElse("").split(":", 2);
        if (present.length < 2) {
            return;
        }
        List<String> differences = new ArrayList<>();
        List<String> repairs = new ArrayList<>(List.of("usermod"));
        account.home().filter(home -> !home.equals(Path.of(present[0]))).ifPresent(home -> {
            differences.add("the home directory " + present[0] + " instead of " + home);
            repairs.add("--home " + home);
        });
        if (logsIn(present[1]) != logsIn(account.shell().toString())) {
            differences.add("the shell " + present[1] + " instead of " + account.shell());
            repairs.add("--shell " + account.shell());
        }
        if (!differences.isEmpty()) {
            differs = true;
            warnings.add("the user %s already exists and has %s. To make it match the cluster file, run '%s %s'"
                    .formatted(
                            account.user(),
                            String.join(" and ", differences),
                            String.join(" ", repairs),
                            account.user()));
        }
    }

    private static boolean logsIn(String shell) {
        return !shell.endsWith("/nologin") && !shell.endsWith("/false");
    }

    private void judge(HostInspection inspection, Room room) {
        long free = inspection
                .find("space", room.directory().toString())
                .map(Long::parseLong)
                .orElse(0L);
        if (free < room.megabytes()) {
            fault(
                    "only %d MB are free for %s, but %d MB are required"
                            .formatted(free, room.directory(), room.megabytes()),
                    "free up disk space");
        }
        if (room.megabytes() > 0 && inspection.isMounted(room, "ro")) {
            fault("the file system of " + room.directory() + " is read-only", forReadOnly(room));
        }
        if (room.programs() && inspection.isMounted(room, "noexec")) {
            fault(
                    "programs cannot run from " + room.directory() + " because it is mounted noexec",
                    "mount it with exec, or choose a different path for the binaries");
        }
    }

    /** On Flatcar and other immutable systems, {@code /usr} cannot be mounted read-write. */
    private static String forReadOnly(Room room) {
        return room.programs() && room.directory().startsWith("/usr")
                ? "set \"directory: /opt/bin\" under etcd in the cluster file"
                : "mount it read-write";
    }

    private void judgeName(HostInspection inspection, Neighbour neighbour, String name, boolean own) {
        List<String> addresses = inspection
                .find("name", name)
                .map(found -> List.of(found.split(" ")))
                .orElse(List.of());
        if (addresses.isEmpty()) {
            fault(
                    "the name " + name + " cannot be resolved",
                    "add the name to DNS or /etc/hosts, or use IP addresses for the members");
        } else if (literal(neighbour.address())
                && !addresses.contains(neighbour.address())
                && !(own && addresses.stream().allMatch(HostFindings::loop))) {
            fault(
                    "%s resolves to %s, not to %s"
                            .formatted(name, String.join(" and ", addresses), neighbour.address()),
                    "correct the entry in DNS or /etc/hosts, or the address in the cluster file");
        }
    }

    private static boolean literal(String address) {
        return address.matches("[0-9.]+") || address.indexOf(':') >= 0;
    }

    /** On Debian, a host's own name resolves to a loopback address. */
    private static boolean loop(String address) {
        return address.startsWith("127.") || address.equals("::1");
    }

    private void judgeReach(HostInspection inspection, Neighbour neighbour, int port) {
        String said = inspection.find("reach", neighbour.address() + "/" + port).orElse("silence");
        String address = neighbour.address() + ":" + port;
        if (said.equals("silence")) {
            fault(
                    "%s (%s) is not responding".formatted(address, neighbour.member()),
                    "check that the host is up and that no firewall blocks ports 2379 and 2380");
        } else if (inspection.find("rejected", neighbour.address() + "/" + port).isPresent()) {
            fault(
                    "a firewall rejects connections to %s (%s)".formatted(address, neighbour.member()),
                    "open etcd's ports on that host; for firewalld, set \"kind: firewalld\" under firewall in the cluster file");
        } else if (!said.equals("open") && !said.toLowerCase(Locale.ROOT).contains("refused")) {
            fault(
                    "%s (%s) cannot be reached: %s".formatted(address, neighbour.member(), lastPart(said)),
                    "fix the network route between the hosts");
        }
    }

    private static String lastPart(String said) {
        return said.substring(said.lastIndexOf(": ") < 0 ? 0 : said.lastIndexOf(": ") + 2);
    }
}
