package dev.quorate.feature.admin.cluster;

import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.feature.admin.cluster.lint.ClusterLint;
import dev.quorate.feature.admin.cluster.lint.KnownIssues;
import dev.quorate.feature.admin.cluster.lint.NameResolver;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.finding.FailOnWarning;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code cluster init}, {@code cluster list}, {@code cluster show}, {@code cluster lint}, {@code quorum table}. */
public record ClusterFileCommands(ClusterChoice choice, NewCluster newCluster, NameResolver resolver)
        implements CommandGroup {

    private static final String GROUP = "Cluster";
    private static final Flag<Boolean> OFFLINE = Flag.bool("no-resolve", "skips DNS lookups");
    private static final Flag<Optional<String>> MEMBER =
            Flag.optional("member", ValueTypes.TEXT.named("name"), "shows the configuration that this member will get");
    private static final Flag<Integer> UP_TO = Flag.value("up-to", ValueTypes.INT32, 9, "largest cluster size to show");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                declare("cluster init", "Creates a cluster file with the usual settings and their defaults")
                        .details(ClusterHelp.INIT)
                        .arguments(ClusterFlags.NEW_NAME)
                        .flags(
                                ClusterFlags.MEMBERS,
                                ClusterFlags.LIKE,
                                ClusterFlags.ETCD_VERSION,
                                ClusterFlags.SSH_USER,
                                ClusterFlags.IDENTITY,
                                ClusterChoice.FILE,
                                ClusterFlags.FORCE,
                                ClusterFlags.PRINT)
                        .runs(this::init),
                declare("cluster list", "Lists the clusters that have a cluster file")
                        .example("cluster list")
                        .runs(this::list),
                declare("cluster show", "Shows the members and settings in a cluster file")
                        .details(ClusterHelp.SHOW)
                        .arguments(ClusterChoice.NAME)
                        .flags(ClusterChoice.FILE, MEMBER)
                        .runs(this::show),
                declare("cluster lint", "Checks a cluster file for errors and bad practice")
                        .details(ClusterHelp.LINT)
                        .arguments(ClusterChoice.NAME)
                        .flags(ClusterChoice.FILE, OFFLINE, FailOnWarning.FLAG)
                        .runs(this::lint),
                declare("quorum table", "Shows the quorum and failure tolerance of each cluster size")
                        .example("quorum table")
                        .flags(UP_TO)
                        .runs(invocation -> invocation.print(QuorumTable.upTo(invocation.get(UP_TO)))));
    }

    private static CommandSpec.Builder declare(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP);
    }

    private void init(Invocation invocation) throws IOException, InterruptedException {
        InitRequest request = InitRequest.of(invocation, newCluster);
        ClusterSpec spec = newCluster.design(invocation, request.name(), request.members());
        ClusterDocument document = newCluster.write(invocation, spec, request.heading());
        FindingsView report = new FindingsView(findings(invocation, document, NameResolver.OFF), "no problems found");
        invocation.note("lint: " + report.summary());
        if (!invocation.get(ClusterFlags.PRINT)) {
            invocation.note("next: run 'cluster lint " + spec.name() + "', then 'cluster plan " + spec.name() + "'");
        }
    }

    private void list(Invocation invocation) {
        invocation.print(ClusterList.of(choice.files()));
    }

    private void show(Invocation invocation) {
        ClusterSpec spec = choice.draft(invocation).spec();
        if (invocation.get(MEMBER).isPresent()) {
            invocation.print(new MemberFileView(
                    spec, MemberFileView.member(spec, invocation.get(MEMBER).get())));
        } else {
            invocation.print(ClusterOverview.of(spec));
        }
    }

    private void lint(Invocation invocation) throws InterruptedException {
        FindingsView report =
                report(invocation, choice.read(invocation), invocation.get(OFFLINE) ? NameResolver.OFF : resolver);
        invocation.print(report);
        report.conclude(invocation);
    }

    private FindingsView report(Invocation invocation, ClusterDocument document, NameResolver names)
            throws InterruptedException {
        return new FindingsView(
                document.file().toString(),
                findings(invocation, document, names),
                "no problems found in " + document.file());
    }

    private List<Finding> findings(Invocation invocation, ClusterDocument document, NameResolver names)
            throws InterruptedException {
        ClusterLint lint = new ClusterLint(names, ClusterList.tokens(choice.files(), document.file()));
        List<Finding> all = lint.check(document);
        return invocation.mayShorten()
                ? new KnownIssues(document.faulty().etcd().version()).mergedIn(all)
                : all;
    }
}
