package dev.quorate.change.operation;

import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.ForeignRenewal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.state.StateFile;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Decides what an operation does about each unfinished one, and which running ones {@code cluster abort} can stop. */
public final class OperationRules {

    /**
     * A row is an {@link OperationKind}, a column the {@link Kind} of the unfinished operation, and a cell a {@link Rule}. Two
     * states that are ahead of the cluster file have their own columns: a rotation that is bringing the old CA back, and a member
     * that has left.
     */
    private static final List<List<String>> TABLE = rows("""
            unfinished     SETTINGS RESTART VERSION RENEWAL ROTATION OLD_CA GROW   SHRINK REPLACEMENT MEMBER_LEFT TLS_SWITCH RECOVERY
            PLANNED        waits    waits   waits   waits   waits    waits  waits  waits  waits       waits       waits      waits
            UP             ends     waits   covers  covers  waits    starts covers covers covers      starts      covers     waits
            EDIT           ends     waits   covers  covers  waits    waits  covers covers covers      waits       covers     waits
            GROW           covers   waits   covers  covers  waits    waits  covers covers covers      waits       covers     waits
            TLS_SWITCH     ends     waits   covers  covers  waits    starts covers covers covers      starts      ends       waits
            SANDBOX_UP     ends     waits   covers  covers  waits    waits  covers covers covers      waits       clears     waits
            RESTART        waits    waits   waits   waits   waits    waits  runs   runs   runs        runs        runs       waits
            START          runs     runs    runs    runs    runs     runs   runs   runs   runs        runs        runs       waits
            FORCE_IN_PLACE runs     runs    runs    runs    runs     runs   runs   runs   runs        runs        waits      runs
            UNRESTRICTED   runs     runs    runs    runs    runs     runs   runs   runs   runs        runs        runs       runs
            ABORT          clears   clears  clears  clears  runs     runs   runs   clears clears      runs        runs       runs
            stoppable      yes      yes     yes     no      yes      yes    no     no     no          no          yes        no
            """);

    /** An unfinished operation is in the way if it is exclusive, or a recovery. */
    private enum Rule {
        WAITS(Verdict.RUNS_BESIDE, Verdict.WAITS),
        RUNS(Verdict.RUNS_BESIDE, Verdict.RUNS_BESIDE),
        STARTS(Verdict.RUNS_BESIDE, Verdict.ONLY_STARTS_MEMBERS),
        ENDS(Verdict.ENDS, Verdict.ENDS),
        COVERS(Verdict.ENDS, Verdict.WAITS),
        CLEARS(Verdict.ENDS, Verdict.RUNS_BESIDE);

        private final Verdict usually;
        private final Verdict ifInTheWay;

        Rule(Verdict usually, Verdict ifInTheWay) {
            this.usually = usually;
            this.ifInTheWay = ifInTheWay;
        }
    }

    /** What an operation does about one that is unfinished. */
    public enum Verdict {
        /** It is refused. For a recovery, that holds only while the hosts show that just some members have their new data. */
        WAITS,
        RUNS_BESIDE,
        /** It would undo the steps of the other operation, but that cannot finish without a quorum. */
        ONLY_STARTS_MEMBERS,
        /** Nothing is left of the other operation when this one is complete. */
        ENDS
    }

    private OperationRules() {}

    /** The verdict of the table, except that every operation ends its own record. Two further cases depend on the files of {@code cluster}. */
    public static Verdict of(ClusterOperation operation, UnfinishedOperation other, KnownCluster cluster) {
        if (operation.records(cluster).stream().anyMatch(own -> replaces(own, other))) {
            return Verdict.ENDS;
        }
        // Before its first phase, a switch to TLS has restarted no member, so even a paused one can be given up.
        if (other.kind() == Kind.TLS_SWITCH
                && operation.kind() == OperationKind.UP
                && !cluster.clusterDirectory().has(StateFile.TLS_SWITCH)) {
            return Verdict.ENDS;
        }
        // The cluster file is applied with the certificates of this machine, which may not be the renewed ones.
        boolean lacksRenewal = other.kind() == Kind.RENEWAL
                && rule(operation.kind(), column(other)) == Rule.COVERS
                && new ForeignRenewal(cluster.clusterDirectory()).hasItsCertificatesElsewhere();
        return lacksRenewal ? Verdict.RUNS_BESIDE : of(operation.kind(), other);
    }

    public static Verdict of(OperationKind kind, UnfinishedOperation other) {
        Rule rule = rule(kind, column(other));
        return other.progress().exclusive() || other.kind() == Kind.RECOVERY ? rule.ifInTheWay : rule.usually;
    }

    /** A removal or replacement of a member also settles whatever else was begun with that member. */
    private static boolean replaces(UnfinishedOperation own, UnfinishedOperation other) {
        return own.kind() == Kind.SHRINK || own.kind() == Kind.REPLACEMENT
                ? own.member().equals(other.member())
                : own.isSameAs(other);
    }

    /** Whether a rolling change of which only the hosts know can make an operation of this kind wait. */
    public static boolean waitsForRollingChanges(OperationKind kind) {
        return Stream.of(Kind.values())
                .filter(other -> isStoppable(other.name()))
                .anyMatch(other -> rule(kind, other.onHosts().name()).ifInTheWay == Verdict.WAITS);
    }

    /** Whether {@code cluster abort} takes {@code other} off the record. */
    public static boolean abortEnds(UnfinishedOperation other) {
        return of(OperationKind.ABORT, other) == Verdict.ENDS;
    }

    /** Whether a console that is running {@code other} notices an abort, and stops before the next member. */
    public static boolean abortStops(UnfinishedOperation other) {
        return isStoppable(column(other));
    }

    /** What an abort cannot end is ended or undone by its own command with another target, such as another cluster file. */
    public static boolean takesAnotherTarget(Kind kind) {
        return rule(OperationKind.ABORT, kind.name()) == Rule.RUNS;
    }

    private static boolean isStoppable(String column) {
        return cell("stoppable", column).equals("yes");
    }

    private static String column(UnfinishedOperation other) {
        if (!other.progress().aheadOfFile()) {
            return other.kind().name();
        }
        return other.kind() == Kind.ROTATION ? "OLD_CA" : "MEMBER_LEFT";
    }

    private static Rule rule(OperationKind kind, String column) {
        return Rule.valueOf(cell(kind.name(), column).toUpperCase(Locale.ROOT));
    }

    private static String cell(String row, String column) {
        return TABLE.stream()
                .filter(cells -> cells.getFirst().equals(row))
                .findFirst()
                .orElseThrow()
                .get(TABLE.getFirst().indexOf(column));
    }

    private static List<List<String>> rows(String table) {
        return table.lines().map(line -> List.of(line.split(" +"))).toList();
    }
}
