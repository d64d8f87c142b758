package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Change.Event;
import dev.quorate.feature.rescue.disasters.Change.Operation;
import dev.quorate.feature.rescue.disasters.Change.Stop;
import dev.quorate.feature.rescue.disasters.Team.Person;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** What a seed does to one cluster: ten changes, each with an event. */
record History(Scenario scenario, List<Episode> episodes) {

    static final List<String> FOUNDERS = List.of("etcd1", "etcd2", "etcd3");

    /** {@code begins} runs the change; {@code ends} repairs what the event has done, and ends the change. */
    record Episode(Change change, Person begins, Person ends) {

        @Override
        public String toString() {
            return "%s, by %s and %s".formatted(change, begins, ends).toLowerCase(Locale.ROOT);
        }
    }

    private static final List<Operation> OPERATIONS = List.of(
            Operation.SETTINGS,
            Operation.SETTINGS,
            Operation.UPGRADE,
            Operation.RENEWAL,
            Operation.ROTATION,
            Operation.GROW,
            Operation.SHRINK,
            Operation.MOVE,
            Operation.RESTORE,
            Operation.NEW_HOST);
    private static final List<Event> EVENTS = List.of(
            Event.NOTHING,
            Event.NOTHING,
            Event.CRASH,
            Event.TWO_CRASHES,
            Event.LOST_DATA,
            Event.RESTART_OF_ALL,
            Event.OTHER_CHANGE,
            Event.UNAPPLIED_EDIT,
            Event.UNAPPLIED_EDIT,
            Event.EXCLUDED_HOSTS_RETURN);

    /** A kill is rare, because it needs a JVM of its own. */
    private static final List<Stop> STOPS =
            List.of(Stop.COMPLETED, Stop.COMPLETED, Stop.INTERRUPTED, Stop.INTERRUPTED, Stop.PAUSED, Stop.KILLED);

    /** Every history has all operations and all events; the seed pairs and orders them. */
    static History of(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        List<Operation> operations = shuffled(OPERATIONS, random);
        List<Event> events = shuffled(EVENTS, random);
        List<Person> people = shuffled(
                IntStream.range(0, operations.size())
                        .mapToObj(index -> List.of(Person.values()).get(index % 3))
                        .toList(),
                random);
        List<Episode> episodes = IntStream.range(0, operations.size())
                .mapToObj(index -> episode(operations.get(index), events.get(index), people.get(index), random))
                .toList();
        String form = pick(List.of("yaml", "environment", "flags", "variables"), random);
        var layout = new Scenario.Layout(form, "per-member", Scenario.Storage.PLAIN, false, false);
        var scenario = new Scenario(EtcdBinaries.V3_5, FOUNDERS, layout, Scenario.Login.PASSWORD, false, List.of());
        return new History(scenario.during(episodes.getFirst().change(), scenario.version(), FOUNDERS), episodes);
    }

    /** The builder has the CA, and so rotates it. A draft matters to the one who has written it. */
    private static Episode episode(Operation operation, Event event, Person drawn, Random random) {
        boolean whole = operation == Operation.NEW_HOST
                || (operation == Operation.RESTORE && event == Event.EXCLUDED_HOSTS_RETURN);
        Stop stop = whole ? Stop.COMPLETED : pick(STOPS, random);
        var change = new Change(
                        operation, 1 + random.nextInt(100), stop, event, random.nextInt(4) == 0, random.nextInt(1000))
                .as(operation);
        Person begins = operation == Operation.ROTATION ? Person.BUILDER : drawn;
        boolean stays = operation == Operation.ROTATION || event == Event.UNAPPLIED_EDIT;
        Person ends = stays ? begins : pick(List.of(Person.values()), random);
        return new Episode(ends == begins ? change : change.forTakeover(), begins, ends);
    }

    private static <T> List<T> shuffled(List<T> all, Random random) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
