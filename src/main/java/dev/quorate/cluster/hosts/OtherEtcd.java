package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An etcd that another system runs on a host, running or not.
 *
 * @param evidence the file that shows it
 * @param sure false if that file may be left from an etcd that is gone
 * @param lines what it uses, as the host reported it
 */
public record OtherEtcd(Owner owner, String evidence, boolean sure, List<String> lines) {

    private static final String BY_HOSTS =
            "to check that etcd, run 'recover --hosts HOST'; for a context, run 'cluster adopt NAME --hosts HOST --force'";

    /** What runs it, and how it is repaired there. */
    public enum Owner {
        KUBEADM(
                "a Kubernetes static pod",
                "run 'cluster adopt NAME --hosts NODE --force' to write a cluster file for kubeadm's pods,"
                        + " and use 'kubeadm certs renew' to renew their certificates"),
        K3S("k3s", BY_HOSTS),
        RKE2("RKE2", BY_HOSTS),
        OPENSHIFT("OpenShift", "use OpenShift's cluster-backup.sh and cluster-restore.sh"),
        CONTAINER(
                "a container",
                "manage that etcd through its container; for Docker and Podman, run 'cluster adopt NAME --hosts HOST --force' to write a cluster file that Quorate can use for repairs");

        private final String word;
        private final String way;

        Owner(String word, String way) {
            this.word = word;
            this.way = way;
        }

        public String word() {
            return word;
        }

        /** What an operator can do with it. */
        public String advice() {
            return way + "; you can still use 'connect' to read keys and to run 'snapshot save'";
        }
    }

    private static final Pattern FOUND =
            Pattern.compile("found (kubeadm|k3s|rke2|openshift|container) (sure|likely) (.*)");

    private static final ShellScript FIND = ShellScript.file("other-etcd", "search for another etcd");

    /** The command whose output {@link #parse} reads, for a member that has this {@code service} and {@code program}. */
    public static ShellCommand search(String service, Path program) {
        return FIND.reads(service, program);
    }

    /** All that {@code host} has. */
    public static List<OtherEtcd> on(Host host) throws InterruptedException {
        return parse(host.output(search(ServiceSpec.DEFAULT.unit(), EtcdSpec.DEFAULT.program())));
    }

    /** Reads the output of the script {@code other-etcd}. */
    public static List<OtherEtcd> parse(String report) {
        List<OtherEtcd> all = new ArrayList<>();
        for (String line : report.lines().toList()) {
            Matcher found = FOUND.matcher(line);
            if (found.matches()) {
                all.add(new OtherEtcd(
                        Owner.valueOf(found.group(1).toUpperCase(Locale.ROOT)),
                        found.group(3),
                        found.group(2).equals("sure"),
                        new ArrayList<>()));
            } else if (!all.isEmpty()) {
                all.getLast().lines().add(line);
            }
        }
        return all;
    }

    /** Whether the member's own unit or program starts it. */
    public boolean isSame() {
        return lines.contains("same");
    }

    public boolean listensOn(int port) {
        return lines.contains("port " + port);
    }

    /** Whether it uses {@code path} or something in it. A mount of a general directory, such as {@code /etc}, does not count. */
    public boolean uses(Path path) {
        String own = path + "/";
        return lines.stream()
                .filter(line -> line.startsWith("path /"))
                .map(line -> line.substring("path ".length()).replaceFirst("/*$", "/"))
                .anyMatch(other -> other.startsWith(own) || (own.startsWith(other) && other.contains("etcd")));
    }
}
