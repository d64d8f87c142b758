package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Resource.Use;
import java.util.List;
import java.util.stream.Stream;

/** One way to break one {@link Resource}. */
record Damage(Resource resource, Way way) {

    private static final String PUT_BACK = "rm -rf $it; mv $kept $it";
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/limit.conf";

    /** In the scripts, {@code $it} is the resource, {@code $kept} a free path, and {@code $other} a copy from another member. */
    enum Way {
        MISSING("mv $it $kept", PUT_BACK),
        EMPTY("cp -a $it $kept; if [ -d $it ]; then find $it -mindepth 1 -delete; else : >$it; fi", PUT_BACK),
        SWAPPED("cp -a $it $kept; if [ -d $it ]; then find $it -mindepth 1 -delete; fi; cp -aT $other $it", PUT_BACK),
        WRONG_OWNER("stat -c %u:%g $it >$kept; chown nobody:nogroup $it", "[ ! -e $it ] || chown $(cat $kept) $it"),
        WRONG_MODE("stat -c %a $it >$kept; chmod 0 $it", "[ ! -e $it ] || chmod $(cat $kept) $it"),
        READ_ONLY("mount --bind $it $it; mount -o remount,bind,ro $it", "umount $it"),
        FULL(
                "mount -o remount,size=$(df -k --output=used $it | tail -n 1 | tr -d ' ')k $it",
                "mount -o remount,size=800m $it"),
        NO_INODES(
                "mount -o remount,nr_inodes=$(df --output=iused $it | tail -n 1 | tr -d ' ') $it",
                "mount -o remount,nr_inodes=100k $it"),
        TAKEN(
                "systemd-run -q -u other systemd-socket-activate -l 0.0.0.0:$it sleep infinity; until ss -Hltn | grep -q :$it; do sleep 0.05; done",
                "systemctl stop other"),
        DELETED(
                "grep ^$it: /etc/passwd >$kept; sed -i /^$it:/d /etc/passwd",
                "grep -q ^$it: /etc/passwd || cat $kept >>/etc/passwd"),
        LOWERED(
                "mkdir -p $(dirname %1$s); printf '[Service]\\n%%s\\n' $it >%1$s".formatted(DROP_IN),
                "rm -f " + DROP_IN);

        private final String apply;
        private final String undo;

        Way(String apply, String undo) {
            this.apply = apply;
            this.undo = undo;
        }

        private boolean appliesTo(Resource resource) {
            return switch (this) {
                case MISSING -> resource.isPath() && resource.type() != Resource.Type.DISK;
                case EMPTY, SWAPPED, WRONG_OWNER, WRONG_MODE -> resource.isPath();
                case READ_ONLY -> resource.has(Use.STATE);
                case FULL, NO_INODES -> resource.type() == Resource.Type.DISK;
                case TAKEN -> resource.type() == Resource.Type.PORT;
                case DELETED -> resource.type() == Resource.Type.USER;
                case LOWERED -> resource.type() == Resource.Type.LIMIT;
            };
        }
    }

    /** Each of {@code resources} in every way that applies. */
    static List<Damage> matrix(List<Resource> resources) {
        return resources.stream()
                .flatMap(resource -> Stream.of(Way.values())
                        .filter(way -> way.appliesTo(resource))
                        .map(way -> new Damage(resource, way)))
                .toList();
    }

    boolean changesContent() {
        return way == Way.MISSING || way == Way.EMPTY || way == Way.SWAPPED;
    }

    /** Nobody has a copy of such data, so it is never put back. */
    boolean destroysData() {
        return changesContent() && resource.has(Use.STATE);
    }

    /** The name of the resource on the host of {@code member}, if {@code traced} is the member that it was traced on. */
    String nameOn(HostSite site, String member, String traced) {
        String name = resource.name().replace(traced, member);
        return name.contains("*") ? site.shell(member, "ls %s | tail -n 1".formatted(name)) : name;
    }

    String applyScript(String name) {
        return script(name, "rm -rf $kept; " + way.apply + "; rm -rf $other");
    }

    String undoScript(String name) {
        return script(name, way.undo);
    }

    static final String OTHER = "var/tmp/other";

    /** systemd reads its files again, as it would at a boot. */
    private String script(String name, String commands) {
        boolean reload = resource.has(Use.SETTINGS) || way == Way.LOWERED;
        return "set -e; it=%s kept=/var/tmp/kept other=/%s; %s%s"
                .formatted(name, OTHER, commands, reload ? "; systemctl daemon-reload" : "");
    }

    @Override
    public String toString() {
        return resource.name() + " " + way;
    }
}
