package dev.quorate.feature.rescue.disasters;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that a running member uses. It is traced from the process, so no list here knows what etcd needs.
 *
 * @param name a path, a port, a user, or a limit with half of what the process uses; {@code *} stands for the newest such file
 * @param use what the process does with a file, or with the files in a directory
 */
record Resource(Type type, String name, Set<Use> use) {

    enum Type {
        FILE,
        DIRECTORY,
        DISK,
        PORT,
        USER,
        LIMIT
    }

    enum Use {
        PROGRAM,
        SETTINGS,
        PEM,
        STATE
    }

    private static final String TRACE = """
            pid=$(systemctl show -p MainPID --value etcd)
            paths() { grep -o '/[A-Za-z0-9_./-]*' | sort -u | while read -r f; do [ ! -f "$f" ] || echo "$f"; done; }
            named() {
                for f in $(paths); do
                    if grep -qI -e '^-----BEGIN' "$f"; then echo "FILE $f PEM"
                    elif grep -qI . "$f"; then echo "FILE $f SETTINGS"; [ "$1" = last ] || named last <"$f"; fi
                done
            }
            half() { awk -v field="$2:" -v limit="$1" -v unit="$3" '$1 == field { print "LIMIT", limit "=" int($2 / 2) unit }' /proc/$pid/status; }
            echo "FILE $(readlink /proc/$pid/exe) PROGRAM"
            { cat /proc/$pid/cmdline /proc/$pid/environ | tr '\\0' '\\n' | grep -v ^SHELL=
              systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles etcd; } | named first
            open=$(readlink /proc/$pid/fd/* | grep -v -e ^/proc -e ^/sys | grep ^/ | paths)
            echo "USER $(stat -c %U /proc/$pid)"
            ss -Hltnp | grep "pid=$pid," | awk '{ sub(/.*:/, "", $4); print "PORT", $4 }'
            echo "LIMIT LimitNOFILE=$(($(ls /proc/$pid/fd | wc -l) / 4))"
            echo "LIMIT LimitFSIZE=$(($(stat -c %s $open | sort -n | tail -n 1) / 2))"
            half LimitAS VmSize K; half LimitDATA VmData K; half LimitNPROC Threads; half TasksMax Threads; half MemoryMax RssAnon K
            systemctl stop etcd
            find $(dirname $open) -maxdepth 1 -type f | sed -E 's|/[^/]*(\\.[a-z]+)$|/*\\1|; s|.*|FILE & STATE|'
            systemctl start etcd
            findmnt -lno TARGET | sed 's/^/DISK /'
            """;

    /** The directories of a host that has no etcd yet. They belong to the system, and are not damaged. */
    static Set<String> directories(HostSite site, String member) {
        return site.shell(
                        member,
                        "find /etc /opt /run/systemd /srv /usr/local /var -xdev -maxdepth 2 -type d; echo /usr; echo /")
                .lines()
                .collect(Collectors.toSet());
    }

    /** What {@code member} uses, with the directories on the way that are not among {@code system}. Restarts it, to skip temporary files. */
    static List<Resource> trace(HostSite site, String member, Set<String> system) {
        List<Resource> traced = site.shell(member, TRACE)
                .lines()
                .distinct()
                .map(Resource::parse)
                .toList();
        Map<String, Set<Use>> parents = new TreeMap<>();
        for (Resource file :
                traced.stream().filter(each -> each.type == Type.FILE).toList()) {
            for (Path parent = Path.of(file.name).getParent();
                    !system.contains(parent.toString());
                    parent = parent.getParent()) {
                parents.computeIfAbsent(parent.toString(), _ -> EnumSet.noneOf(Use.class))
                        .addAll(file.use);
            }
        }
        Stream<Resource> directories = parents.entrySet().stream()
                .map(parent -> new Resource(
                        traced.contains(new Resource(Type.DISK, parent.getKey(), Set.of()))
                                ? Type.DISK
                                : Type.DIRECTORY,
                        parent.getKey(),
                        parent.getValue()));
        return Stream.concat(traced.stream().filter(each -> each.type != Type.DISK), directories)
                .sorted(Comparator.comparing(Resource::name))
                .toList();
    }

    private static Resource parse(String line) {
        String[] words = line.split(" ");
        return new Resource(
                Type.valueOf(words[0]), words[1], words.length > 2 ? Set.of(Use.valueOf(words[2])) : Set.of());
    }

    boolean isPath() {
        return name.startsWith("/");
    }

    boolean has(Use wanted) {
        return use.contains(wanted);
    }
}
