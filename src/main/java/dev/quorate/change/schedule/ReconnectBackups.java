package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the snapshot timers and the backup agent on the hosts follow a switch to TLS, while the members serve both schemes. */
public final class ReconnectBackups {

    private ReconnectBackups() {}

    public static Stage timers(List<NodeLayout> members) {
        return Stage.parallel(withServices(members), ReconnectTimer::new);
    }

    public static Stage agents(List<NodeLayout> members) {
        return Stage.parallel(withServices(members), member -> new ReconnectAgent(new BackupAgentLayout(member)));
    }

    private static List<NodeLayout> withServices(List<NodeLayout> members) {
        return members.stream().filter(ScheduleLayout::isPossibleOn).toList();
    }

    private record ReconnectTimer(NodeLayout member) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("reconnect snapshot schedule", member.host().name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            Optional<WriteSchedule> write = write();
            return write.isPresent() ? write.get().inspect() : StepState.done();
        }

        @Override
        public void apply() throws InterruptedException {
            write().orElseThrow().apply();
        }

        private Optional<WriteSchedule> write() throws InterruptedException {
            return ScheduleReader.on(member).map(schedule -> new WriteSchedule(new ScheduleLayout(member), schedule));
        }
    }

    /** Changes only the connection in the script of the agent. Its other settings may not be known on this machine. */
    private record ReconnectAgent(BackupAgentLayout layout) implements Step {

        /** The flags of {@link BackupAgentService#connection}, each on a line of the script. */
        private static final Pattern CONNECTION = Pattern.compile(
                "(?m)(?<=^    )'?--endpoints=(https?)://\\S+( \\\\\n    '?--(cacert|cert|key|insecure-skip-tls-verify)\\b.*?(?= \\\\$|$))*");

        /** One command, so that no interruption leaves the old agent running beside the new script. */
        private static final ShellScript SWITCH =
                new ShellScript("restart the backup agent", "mv \"$1\" \"$2\" && systemctl try-restart \"$3\"");

        @Override
        public StepLabel label() {
            return new StepLabel("reconnect follower", layout.host().name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            Matcher found = CONNECTION.matcher(script());
            return found.find()
                            && !found.group(1)
                                    .equals(layout.member()
                                            .spec()
                                            .tls()
                                            .connection()
                                            .scheme())
                    ? StepState.needed("the backup agent connects with " + found.group(1))
                    : StepState.done();
        }

        @Override
        public void apply() throws InterruptedException {
            String flags = BackupAgentService.connection(layout.member()).stream()
                    .map(ShellCommand::quote)
                    .collect(Collectors.joining(" \\\n    "));
            String script = CONNECTION.matcher(script()).replaceFirst(Matcher.quoteReplacement(flags));
            Path next = layout.script().resolveSibling(layout.script().getFileName() + ".new");
            layout.host().files().write(next, script.getBytes(StandardCharsets.UTF_8), FileAccess.PRIVATE);
            layout.host()
                    .run(SWITCH.changes(next, layout.script(), layout.service()))
                    .orThrow();
        }

        private String script() throws InterruptedException {
            return layout.host().files().presentText(layout.script()).orElse("");
        }
    }
}
