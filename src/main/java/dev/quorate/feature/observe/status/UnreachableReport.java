package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The status of a cluster of which no endpoint answered, so that its members are not known either.
 *
 * @param expired when the session's client certificate expired, if it has
 */
record UnreachableReport(
        Optional<String> cluster, List<Reply<?>> replies, Diagnosis diagnosis, Optional<Instant> expired)
        implements StatusReport {

    private boolean lacksLeader() {
        return new ProbeResult.Nothing(replies).lacksLeader();
    }

    private boolean handshakeFails() {
        return diagnosis.condition() == ClusterCondition.TLS_FAILED;
    }

    private String verdict() {
        if (handshakeFails()) {
            return diagnosis.condition().text();
        }
        return lacksLeader()
                ? "unknown: a member responded, but it has no leader, so it cannot accept a login"
                : "unknown: no endpoint responded";
    }

    String failure() {
        if (handshakeFails()) {
            return "no TLS connection to a member could be established";
        }
        if (lacksLeader()) {
            return "no member that responded has a leader, so the cluster has probably lost its quorum";
        }
        return replies.size() == 1
                ? "the endpoint did not respond"
                : "none of the " + replies.size() + " endpoints responded";
    }

    @Override
    public View view(List<String> warnings) {
        return new UnreachableView(this, warnings);
    }

    /** Empty, because the view already shows them. */
    @Override
    public List<String> problems() {
        return List.of();
    }

    @Override
    public void requireWorking() {
        throw OperatorException.of(diagnosis.outage().exitCode(), failure(), hint());
    }

    private Hint hint() {
        Hint hint = ClientEvidence.silenceOf(new ProbeResult.Nothing(replies))
                .map(Failure::next)
                .filter(next -> !next.isEmpty())
                .orElse(Hint.fix("check the endpoints; to see where they are configured, run context explain"));
        return expired.map(time ->
                        Hint.diagnose("your client certificate expired at " + AdviceText.time(time) + "; run recover"))
                .orElse(hint);
    }

    private record UnreachableView(UnreachableReport found, List<String> warnings) implements ReportView {

        @Override
        public Report report() {
            Report report = Report.of(
                    "The state of %s is unknown: %s.".formatted(found.cluster().orElse("etcd"), found.failure()),
                    Emphasis.BAD);
            found.replies().forEach(reply -> report.fact("  " + withEndpoint(reply)));
            warnings.forEach(warning -> report.fact(warning, Emphasis.WARNING));
            return report.next(found.hint().text())
                    .fact(
                            found.expired().isPresent()
                                    ? ""
                                    : "  or: " + found.diagnosis().next());
        }

        private static String withEndpoint(Reply<?> reply) {
            String address = reply.endpoint().authority();
            return why(reply).contains(address) ? why(reply) : address + ": " + why(reply);
        }

        private List<List<String>> rows() {
            return found.replies().stream()
                    .map(reply -> List.of(reply.endpoint().text(), Role.UNREACHABLE.toString(), why(reply)))
                    .toList();
        }

        private static String why(Reply<?> reply) {
            return reply.failure().map(Failure::what).orElse("");
        }

        @Override
        public Tree tree() {
            Tree.Builder fields = Tree.fields();
            found.cluster().ifPresent(name -> fields.put("cluster", name));
            return fields.put("quorum", Tree.fields().put("present", false).build())
                    .put("verdict", found.verdict())
                    .put("next", found.diagnosis().next())
                    .put("diagnosis", found.diagnosis().tree())
                    .put(
                            "endpoints",
                            Tree.array(found.replies().stream()
                                    .map(UnreachableView::endpoint)
                                    .toList()))
                    .build();
        }

        private static Tree endpoint(Reply<?> reply) {
            return Tree.fields()
                    .put("endpoint", reply.endpoint().text())
                    .put("role", Role.UNREACHABLE.toString())
                    .put("error", why(reply))
                    .build();
        }

        @Override
        public Table table() {
            return Table.leftAligned(List.of("endpoint", "role", "error"), rows())
                    .withCaption(found.verdict() + "\n" + next());
        }

        @Override
        public boolean tabular() {
            return true;
        }

        @Override
        public void lines(LineSink out) {
            table().writeHeadedLines(out);
            out.words(found.verdict());
            out.line(next());
        }

        private String next() {
            return "next: " + found.diagnosis().next();
        }

        @Override
        public void fields(LineSink out) {
            for (List<String> row : rows()) {
                out.line("\"endpoint\" : " + GoText.quote(row.get(0)));
                out.line("\"role\" : " + GoText.quote(row.get(1)));
                out.line("\"error\" : " + GoText.quote(row.get(2)));
                out.line("");
            }
            out.line("\"verdict\" : " + GoText.quote(found.verdict()));
            out.line("\"next\" : " + GoText.quote(found.diagnosis().next()));
        }
    }
}
