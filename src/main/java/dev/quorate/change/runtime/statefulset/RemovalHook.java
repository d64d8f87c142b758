package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A {@code preStop} hook that removes a member from the cluster when its pod is deleted. That of Bitnami's charts before version 11
 * sends its output to a file in the volume, so a directory of that name keeps it from running {@code member remove}.
 */
record RemovalHook(StatefulSetDefinition definition, Host host) {

    private static final Path BITNAMI_LOG = BitnamiImage.VOLUME.resolve("member_removal.log");
    private static final Pattern REMOVAL = Pattern.compile("member\\s+remove|MemberRemove|member/remove");

    /** A file is the record of an earlier removal, which the start-up script deletes once it has read it. */
    private static final ShellScript DISABLE = new ShellScript(
            "disable the preStop hook", "[ ! -f \"$1\" ] || mv -f -- \"$1\" \"$1.old\"; mkdir -p -- \"$1\"");

    private static final ShellScript ENABLE =
            new ShellScript("enable the preStop hook", "[ ! -d \"$1\" ] || rmdir -- \"$1\"");

    enum Kind {
        NONE,
        BITNAMI,
        /** Quorate cannot disable it. */
        REMOVES,
        /** What it does cannot be seen from the template. */
        UNKNOWN
    }

    static Kind kind(StatefulSetDefinition definition) {
        PlainValue hook = definition.container().get("lifecycle").get("preStop");
        List<String> words = hook.get("exec").get("command").texts();
        String command = String.join(" ", words);
        if (!hook.exists() || hook.has("sleep") || command.matches("(\\S*sh -c )?(\\S*/)?sleep [\\d.]+")) {
            return Kind.NONE;
        }
        if (definition.bitnami().filter(image -> image.removesMember(words)).isPresent()) {
            return Kind.BITNAMI;
        }
        return REMOVAL.matcher(command).find() ? Kind.REMOVES : Kind.UNKNOWN;
    }

    void disable() throws InterruptedException {
        run(DISABLE);
    }

    void enable() throws InterruptedException {
        run(ENABLE);
    }

    private void run(ShellScript script) throws InterruptedException {
        if (kind(definition) == Kind.BITNAMI) {
            host.run(script.changes(BITNAMI_LOG)).orThrow();
        }
    }
}
