package dev.quorate.diagnosis.repair;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The options that would fix one problem. */
@FunctionalInterface
public interface Repair {

    Repair NONE = _ -> RepairOptions.NONE;

    RepairOptions plan(Repairs repairs);

    /** A repair that is one step. */
    static Repair of(Action action, List<String> members, String... arguments) {
        return repairs -> RepairOptions.of(repairs.step(action, members, arguments));
    }

    /** A step for each value of {@code arguments}, about the members that are its keys. */
    static Repair each(Action action, Map<String, String> arguments) {
        return of(repairs -> arguments.values().stream()
                .distinct()
                .map(argument -> repairs.step(
                        action,
                        arguments.keySet().stream()
                                .filter(member -> argument.equals(arguments.get(member)))
                                .toList(),
                        argument))
                .toList());
    }

    /** A repair that is one option. */
    static Repair of(Function<Repairs, List<Advice>> steps) {
        return repairs -> RepairOptions.of(steps.apply(repairs));
    }

    /** This repair as the better choice. The rest of the ladder remains as its alternative. */
    default Repair preferred() {
        return repairs -> plan(repairs).orElse(repairs.next());
    }
}
