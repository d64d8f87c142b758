package dev.quorate.console.help;

import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The command {@code version}, which prints the same as etcdctl, because scripts read it. {@code quorate --version} prints
 * the version of Quorate.
 *
 * @param versionsOfCluster asks the members for their versions
 */
public record VersionCommands(Callable<View> versionsOfCluster) implements CommandGroup {

    /** The release of etcdctl that commands, flags and output are compatible with. */
    static final String ETCDCTL = "3.5.30";

    static final String API = "3.5";

    private static final Flag<Boolean> CLUSTER =
            Flag.bool("cluster", "shows the etcd version of each member and its known problems");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("version", "Prints the compatible etcdctl version and the API version")
                .example("version --cluster")
                .answeredByMembers()
                .details("The option --version prints the version of Quorate itself.")
                .flags(CLUSTER)
                .runs(this::version));
    }

    private void version(Invocation invocation) throws Exception {
        invocation.print(invocation.get(CLUSTER) ? versionsOfCluster.call() : new VersionView());
    }

    /** The newest patch release of etcdctl whose output ours was compared with. */
    private static String etcdctl(Compat compat) {
        return switch (compat) {
            case AUTO, V3_5 -> ETCDCTL;
            case V3_6 -> "3.6.16";
            case V3_7 -> "3.7.5";
        };
    }

    private static String api(Compat compat) {
        return compat == Compat.AUTO ? API : compat.word();
    }

    private record VersionView() implements View {
        @Override
        public Tree tree() {
            return Tree.fields()
                    .put("etcdctl version", ETCDCTL)
                    .put("API version", API)
                    .put("quorate version", ProgramVersion.number())
                    .build();
        }

        @Override
        public Table table() {
            return new Table(
                    List.of("ETCDCTL", "API", "QUORATE"), List.of(List.of(ETCDCTL, API, ProgramVersion.number())));
        }

        @Override
        public void lines(LineSink out) {
            out.line("etcdctl version: " + etcdctl(out.compat()));
            out.line("API version: " + api(out.compat()));
        }

        @Override
        public boolean sameInEveryFormat() {
            return true;
        }
    }
}
