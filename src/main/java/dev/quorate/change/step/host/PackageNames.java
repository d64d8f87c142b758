package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The names of etcd's packages on a host. The default names are Debian's; the distributions with dnf have one package for all programs. */
final class PackageNames {

    private static final Pattern WITH_DNF = Pattern.compile("(rhel|centos|rocky|almalinux|ol|fedora|amzn)( .*)?");
    private static final Set<String> OF_DEBIAN = Set.of("etcd-server", "etcd-client");

    private PackageNames() {}

    static List<String> on(Host host, List<String> names) throws InterruptedException {
        return OF_DEBIAN.containsAll(names)
                        && WITH_DNF.matcher(host.facts().system()).matches()
                ? List.of("etcd")
                : names;
    }
}
