package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Outage;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Caption;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.QuotaUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

record StatusView(MembersReport found, List<MemberRow> rows, List<String> warnings) implements ReportView {

    @Override
    public Report report() {
        Report report = QuorumSummary.headline(found.cluster().orElse("etcd"), found.state(), found.diagnosis())
                .table(table().withCaption(Caption.NONE));
        Cause.merged(found.causes()).forEach(report::fact);
        for (MemberRow row : rows) {
            boolean followsFromVerdict =
                    !found.state().quorum() && row.state().status().isPresent();
            row.problem().ifPresent(followsFromVerdict ? report::detail : report::fact);
        }
        addBackground(report);
        warnings.forEach(warning -> report.fact(warning, Emphasis.WARNING));
        boolean split = found.diagnosis().outage() == Outage.TWO_CLUSTERS;
        return report.next((split ? "stop your clients, then run " : "")
                + found.diagnosis().next());
    }

    private void addBackground(Report report) {
        StorageFormat format = StorageFormat.of(found.state());
        boolean said = found.causes().stream().anyMatch(cause -> cause.kind() == Cause.Kind.QUOTA);
        DatabaseSpace.of(found).ifPresent(space -> {
            if (said && space.unknown().isEmpty()) {
                report.detail(space.text());
            } else {
                report.fact(space.text());
            }
        });
        if (format.members().size() > 1 || format.target().isPresent()) {
            report.fact(format.text());
        } else {
            report.detail(format.text());
        }
        ClusterVersions.urgent(found.state()).ifPresent(report::fact);
        found.backups().lines().forEach(report::fact);
        found.recentStarts().ifPresent(report::detail);
        found.uncompared().ifPresent(report::detail);
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        found.cluster().ifPresent(name -> fields.put("cluster", name));
        fields.put("cluster_id", Long.toHexString(found.state().clusterId()))
                .put("quorum", quorum())
                .put("verdict", found.verdict());
        fields.putUnlessEmpty("next", found.diagnosis().next());
        fields.put("diagnosis", found.diagnosis().tree());
        DatabaseSpace.of(found).ifPresent(space -> fields.put("revision", space.revision()));
        ClusterVersions.worst(found.state()).ifPresent(text -> fields.put("advisory", text));
        found.state().downgradeTarget().ifPresent(target -> fields.put("downgrade_target", target));
        found.state().leader().ifPresent(leader -> fields.put("leader", leader.name()));
        found.backups().putInto(fields);
        return fields.put("members", Tree.array(rows.stream().map(this::member).toList()))
                .build();
    }

    private Tree quorum() {
        Quorum votes = found.state().votes();
        return Tree.fields()
                .put("present", found.state().quorum())
                .put("voters", votes.voters())
                .put("healthy", votes.healthy())
                .put("needed", votes.needed())
                .put("may_fail", votes.tolerance())
                .put("missing", votes.missing())
                .build();
    }

    private Tree member(MemberRow row) {
        MemberState state = row.state();
        Tree.Builder fields = Tree.fields()
                .put("name", state.member().name())
                .put("id", state.member().hexId())
                .put("endpoint", row.endpoint())
                .put("role", state.role().toString())
                .put("healthy", state.healthy());
        state.status().ifPresent(status -> put(status, row, fields));
        row.readings().quota().ifPresent(quota -> fields.put("db_quota", quota));
        row.readings().uptime(found.now()).ifPresent(time -> fields.put("uptime_seconds", time.toSeconds()));
        row.readings().readiness().problem().ifPresent(why -> fields.put("not_ready", why));
        row.certificateDays().ifPresent(days -> fields.put("certificate_days", days));
        state.failure().ifPresent(failure -> fields.put("error", failure.what()));
        return fields.build();
    }

    private static void put(EndpointStatus status, MemberRow row, Tree.Builder fields) {
        fields.put("version", status.version());
        fields.putUnlessEmpty("storage_version", status.storage().version());
        fields.put("db_size", status.dbSize())
                .put("db_size_in_use", status.dbSizeInUse())
                .put("raft_term", Tree.ofUnsigned(status.raftTerm()))
                .put("raft_index", Tree.ofUnsigned(status.raftIndex()))
                .put("raft_lag", row.lag().orElse(0L))
                .put("latency_ms", Tree.of(Math.round(row.state().latency().toNanos() / 1e3) / 1e3))
                .put(
                        "alarms",
                        Tree.array(row.alarms().stream()
                                .map(Alarm::type)
                                .map(type -> Tree.of(type.name()))
                                .toList()));
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        MemberRow.COLUMNS, rows.stream().map(MemberRow::cells).toList())
                .withCaption(caption())
                .withExpendable(expendable());
    }

    /**
     * The columns to drop on a narrow terminal: first those without content, then those that matter least in an
     * emergency.
     */
    private List<String> expendable() {
        List<String> expendable = new ArrayList<>();
        if (found.state().alarms().isEmpty()) {
            expendable.add("alarms");
        }
        if (rows.stream().allMatch(row -> row.certificateDays().isEmpty())) {
            expendable.add("cert");
        }
        expendable.addAll(List.of("in use", "latency"));
        if (rows.stream()
                .allMatch(row -> row.certificateDays().stream().allMatch(days -> days > MemberRow.MANY_DAYS))) {
            expendable.add("cert");
        }
        expendable.addAll(List.of("lag", "version"));
        return expendable;
    }

    private String caption() {
        String space = space().map(text -> text + "\n").orElse("")
                + ClusterVersions.urgent(found.state()).map(text -> text + "\n").orElse("");
        String backups =
                found.backups().lines().stream().map(text -> text + "\n").collect(Collectors.joining());
        String next = found.diagnosisLines().stream().map(text -> "\n" + text).collect(Collectors.joining());
        return found.recentStarts().map(text -> text + "\n").orElse("")
                + space
                + backups
                + found.uncompared().map(text -> text + "\n").orElse("")
                + found.verdict()
                + next;
    }

    private Optional<String> space() {
        String format = StorageFormat.of(found.state()).text();
        return DatabaseSpace.of(found).map(space -> space.text() + (format.isEmpty() ? "" : "; " + format));
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        table().writeHeadedLines(out);
        caption().lines().forEach(out::line);
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
        space().ifPresent(text -> out.line("\"space\" : " + GoText.quote(text)));
        ClusterVersions.worst(found.state()).ifPresent(text -> out.line("\"advisory\" : " + GoText.quote(text)));
        found.backups().lines().forEach(text -> out.line("\"backup\" : " + GoText.quote(text)));
        out.line("\"verdict\" : " + GoText.quote(found.verdict()));
        out.line("\"next\" : " + GoText.quote(found.diagnosis().next()));
    }

    /**
     * The revision of a cluster and how full its databases are.
     *
     * @param revision the highest that any member reports
     * @param fullest the fullest database among the members whose quota is known
     * @param unknown names of the members that do not report their quota
     * @param exceeded whether the NOSPACE alarm is raised
     */
    private record DatabaseSpace(long revision, Optional<QuotaUse> fullest, List<String> unknown, boolean exceeded) {

        /** Empty if no member answers. */
        static Optional<DatabaseSpace> of(MembersReport found) {
            ClusterState state = found.state();
            Optional<QuotaUse> fullest =
                    QuotaUse.fullest(state, found.readings().quotas());
            List<String> unknown = found.readings().members().stream()
                    .filter(member ->
                            member.status().isPresent() && member.quota().isEmpty())
                    .map(MemberReadings::name)
                    .toList();
            boolean exceeded = state.raised(Alarm.Type.NOSPACE);
            return state.statuses()
                    .map(status -> status.header().revision())
                    .max(Comparator.naturalOrder())
                    .map(revision -> new DatabaseSpace(revision, fullest, unknown, exceeded));
        }

        String text() {
            return "revision " + revision + "; " + fullest.map(this::known).orElseGet(this::nothingKnown);
        }

        private String known(QuotaUse fill) {
            String others = unknown.isEmpty() ? "" : "; quota of " + String.join(", ", unknown) + " unknown";
            return "database %d %% full (%s of %s at %s)%s"
                    .formatted(
                            fill.percent(),
                            ByteSize.text(fill.size()),
                            ByteSize.text(fill.quota()),
                            fill.member(),
                            others);
        }

        private String nothingKnown() {
            return exceeded
                    ? "the quota is unknown, but has been reached: the NOSPACE alarm is active"
                    : "the quota is unknown, because no member reports it";
        }
    }

    /**
     * The storage version of each member, which members report since etcd 3.6. The versions differ while a cluster is being
     * upgraded or downgraded.
     *
     * @param members names of the members, by the version they use
     * @param target version to which the cluster is being downgraded
     */
    private record StorageFormat(Map<String, List<String>> members, Optional<String> target) {

        static StorageFormat of(ClusterState state) {
            Map<String, List<String>> members = state.members().stream()
                    .filter(member -> !version(member).isEmpty())
                    .collect(Collectors.groupingBy(
                            StorageFormat::version,
                            TreeMap::new,
                            Collectors.mapping(MemberState::name, Collectors.toList())));

            return new StorageFormat(members, state.downgradeTarget());
        }

        static String version(MemberState member) {
            return member.status().map(status -> status.storage().version()).orElse("");
        }

        /** Empty if no member reports a version. */
        String text() {
            String downgrade =
                    target.map(version -> ", being downgraded to " + version).orElse("");
            return versions()
                    .map(versions -> "storage version " + versions + downgrade)
                    .orElse("");
        }

        private Optional<String> versions() {
            if (members.size() < 2) {
                return members.keySet().stream().findFirst();
            }
            return Optional.of(members.entrySet().stream()
                    .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
                    .collect(Collectors.joining(" and ")));
        }
    }
}
