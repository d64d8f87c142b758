package dev.quorate.change.runtime.systemd;

import static dev.quorate.cluster.node.ServiceUnit.escape;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.ServiceUnit;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The text of the unit that Quorate writes for a member. */
record GeneratedUnit(ServiceSpec service, Optional<Path> environmentFile, List<String> command) {

    /** A unit with {@code Type=notify}: it counts as started only when the member has joined a cluster. */
    RenderedFile rendered() {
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
}
