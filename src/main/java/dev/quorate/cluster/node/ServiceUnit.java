package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What starts a member: a systemd unit, or a script if the member is a process of this machine.
 *
 * @param environmentFile the file with the member's environment variables; empty if there is none
 * @param command the command line that it runs
 */
public record ServiceUnit(ServiceSpec service, Optional<Path> environmentFile, List<String> command) {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@+-]+");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[A-Z_]+}");

    public ServiceUnit {
        command = List.copyOf(command);
    }

    /** Its name for systemctl: {@code etcd.service}. */
    public String name() {
        return service.unit();
    }

    public RenderedFile rendered() {
        return switch (service.manager()) {
            case SYSTEMD -> unit();
            case PROCESS -> new StartScript(service, environmentFile, command).rendered();
            case CONTAINER -> throw new IllegalStateException("the definition of a container is never written");
            case STATIC_POD -> throw new IllegalStateException("a manifest is edited, never rendered");
        };
    }

    /** A unit with {@code Type=notify}: it counts as started only when the member has joined a cluster. */
    private RenderedFile unit() {
        List<String> lines = new ArrayList<>();
        unit(lines);
        service(lines);
        lines.add("");
        lines.add("[Install]");
        lines.add("WantedBy=multi-user.target");
        return new RenderedFile(service.file(), String.join("\n", lines) + "\n", FileAccess.PUBLIC);
    }

    private void unit(List<String> lines) {
        lines.add("[Unit]");
        lines.add("Description=" + escape(service.description()));
        service.documentation().forEach(address -> lines.add("Documentation=" + escape(address)));
        if (!service.after().isEmpty()) {
            lines.add("Wants=" + String.join(" ", service.after()));
            lines.add("After=" + String.join(" ", service.after()));
        }
        service.restart()
                .limitInterval()
                .ifPresent(interval -> lines.add("StartLimitIntervalSec=" + seconds(interval)));
    }

    private void service(List<String> lines) {
        lines.add("");
        lines.add("[Service]");
        lines.add("Type=notify");
        lines.add("User=" + service.account().user());
        lines.add("Group=" + service.account().group());
        environmentFile.ifPresent(file -> lines.add("EnvironmentFile=" + escape(file.toString())));
        lines.add("ExecStart=" + commandLine());
        lines.add("Restart=" + service.restart().policy());
        lines.add("RestartSec=" + seconds(service.restart().delay()));
        service.openFiles().ifPresent(files -> lines.add("LimitNOFILE=" + files));
    }

    /** One flag per line, if the command has more than a configuration file. */
    private String commandLine() {
        String separator = command.size() > 3 ? " \\\n    " : " ";
        return command.stream().map(ServiceUnit::word).collect(Collectors.joining(separator));
    }

    private static String seconds(Duration duration) {
        return duration.toSeconds() + "s";
    }

    /** Quotes a word for {@code systemd.service(5)}: escapes quotes, backslashes, specifiers and dollar signs. */
    public static String word(String word) {
        if (PLAIN.matcher(VARIABLE.matcher(word).replaceAll("")).matches()
                || VARIABLE.matcher(word).matches()) {
            return word;
        }
        String marked = escape(word).replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$");
        return "\"" + marked + "\"";
    }

    private static String escape(String text) {
        return text.replace("%", "%%");
    }
}
