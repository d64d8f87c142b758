package dev.quorate.feature.rescue.disasters;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.feature.rescue.disasters.Scenario.Layout;
import dev.quorate.feature.rescue.disasters.Scenario.Login;
import dev.quorate.feature.rescue.disasters.Scenario.Storage;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An operation that stops halfway, and what happens next.
 *
 * @param steps how many steps it completes before it is killed, or asked to pause
 * @param abandoned whether the operator abandons it in the end, if that is possible
 * @param detail chooses what else there is to choose
 */
record Change(Operation operation, int steps, Stop stop, Event event, boolean abandoned, int detail) {

    /** From this seed on, a colleague takes over. */
    static final long FIRST_TAKEOVER = 1_000_000;

    enum Operation {
        SETTINGS(2, true),
        UPGRADE(8, true),
        RENEWAL(3, false),
        ROTATION(13, true),
        GROW(9, false),
        SHRINK(8, false),
        MOVE(2, true),
        TLS_SWITCH(24, true),
        RESTORE(15, false),
        /** Only in a {@link History}. */
        NEW_HOST(1, false);

        /** It has not finished after this many steps. */
        private final int steps;

        private final boolean pauses;

        Operation(int steps, boolean pauses) {
            this.steps = steps;
            this.pauses = pauses;
        }
    }

    enum Stop {
        KILLED,
        PAUSED,
        /** By Ctrl-C. */
        INTERRUPTED,
        COMPLETED
    }

    enum Event {
        CRASH,
        TWO_CRASHES,
        LOST_DATA,
        RESTART_OF_ALL,
        OTHER_CHANGE,
        COLLEAGUE_WITH_EMPTY_HOME,
        COLLEAGUE_WITH_STALE_COPY,
        /** This and the following occur only in a {@link History}. */
        NOTHING,
        UNAPPLIED_EDIT,
        EXCLUDED_HOSTS_RETURN;

        boolean isTakeover() {
            return this == COLLEAGUE_WITH_EMPTY_HOME || this == COLLEAGUE_WITH_STALE_COPY;
        }
    }

    /** Any 45 consecutive seeds have each operation with each event; of the takeovers, any 18 do. */
    static Scenario scenario(long seed) {
        var random = new SplittableRandom(seed);
        List<Operation> operations = Stream.of(Operation.values())
                .takeWhile(each -> each != Operation.NEW_HOST)
                .toList();
        Operation operation = operations.get(Math.floorMod(seed, operations.size()));
        List<Event> events = Stream.of(Event.values())
                .takeWhile(each -> each != Event.NOTHING)
                .filter(each -> each.isTakeover() == (seed >= FIRST_TAKEOVER))
                .toList();
        Event event = events.get(Math.floorMod(seed, events.size()));
        var change = new Change(
                operation,
                1 + random.nextInt(operation.steps),
                operation.pauses && random.nextInt(3) == 0 ? Stop.PAUSED : Stop.KILLED,
                event,
                random.nextInt(5) < 2,
                random.nextInt(1000));
        List<String> members = IntStream.rangeClosed(1, operation == Operation.SHRINK ? 4 : 3)
                .mapToObj(number -> "etcd" + number)
                .toList();
        boolean tls = switch (operation) {
            case RENEWAL, ROTATION -> true;
            case TLS_SWITCH -> false;
            case SETTINGS, UPGRADE, GROW, SHRINK, MOVE, RESTORE, NEW_HOST -> random.nextInt(3) == 0;
        };
        String form = List.of("yaml", "environment", "flags", "variables").get(random.nextInt(4));
        var layout = new Layout(form, tls ? "per-member" : "", Storage.PLAIN, false, false);
        List<String> versions = List.of(EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7);
        String version =
                operation == Operation.UPGRADE ? EtcdBinaries.V3_5 : versions.get(random.nextInt(versions.size()));
        return new Scenario(
                version,
                members,
                layout,
                Login.NONE,
                operation == Operation.RESTORE,
                List.of(),
                Optional.of(event.isTakeover() ? change.forTakeover() : change));
    }

    /** The same with {@code other}, stopped where and how that can be. */
    Change as(Operation other) {
        Stop possible = paused() && !other.pauses ? Stop.INTERRUPTED : stop;
        return new Change(other, 1 + (steps - 1) % other.steps, possible, event, abandoned, detail);
    }

    /** For a change that somebody else ends. The first step of a restore writes only to this machine, so nobody else can see it. */
    Change forTakeover() {
        int visible = operation == Operation.RESTORE ? Math.max(steps, 2) : steps;
        return new Change(operation, visible, stop, event, abandoned, detail);
    }

    boolean paused() {
        return stop == Stop.PAUSED;
    }

    boolean issuesCertificates() {
        return Set.of(Operation.RENEWAL, Operation.ROTATION, Operation.GROW, Operation.TLS_SWITCH)
                .contains(operation);
    }

    /** The causes that the operation itself can make true. */
    Set<Cause.Kind> causes() {
        return switch (operation) {
            case UPGRADE -> // the new version has other names for some options
                Set.of(
                        Cause.Kind.OPERATION_UNFINISHED,
                        Cause.Kind.VERSION,
                        Cause.Kind.SETTING,
                        Cause.Kind.CONFIGURATION_DIFFERS);
            case SETTINGS, MOVE, TLS_SWITCH ->
                Set.of(Cause.Kind.OPERATION_UNFINISHED, Cause.Kind.CONFIGURATION_DIFFERS, Cause.Kind.SETTING);
            case NEW_HOST -> Set.of();
            case RENEWAL, ROTATION -> Set.of(Cause.Kind.OPERATION_UNFINISHED, Cause.Kind.CONFIGURATION_DIFFERS);
            case GROW ->
                Set.of(
                        Cause.Kind.OPERATION_UNFINISHED,
                        Cause.Kind.CONFIGURATION_DIFFERS,
                        Cause.Kind.LEARNER,
                        Cause.Kind.UNSTARTED,
                        Cause.Kind.PROGRAM_MISSING);
            case SHRINK ->
                Set.of(
                        Cause.Kind.OPERATION_UNFINISHED,
                        Cause.Kind.REMOVED_MEMBER,
                        Cause.Kind.CONFIGURATION_DIFFERS,
                        Cause.Kind.PROGRAM_MISSING);
            case RESTORE ->
                Set.of(
                        Cause.Kind.RECOVERY_OPEN,
                        Cause.Kind.DATA_REPLACED,
                        Cause.Kind.SEPARATE_CLUSTER,
                        Cause.Kind.CONFIGURATION_DIFFERS);
        };
    }

    @Override
    public String toString() {
        if (stop == Stop.COMPLETED) {
            return "%s completed, %s".formatted(operation, event).toLowerCase(Locale.ROOT);
        }
        return "%s %s after %d steps, %s, then %s"
                .formatted(operation, stop, steps, event, abandoned ? "abandoned" : "finished")
                .toLowerCase(Locale.ROOT);
    }
}
