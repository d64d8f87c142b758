package dev.quorate.model.spec.file;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Position;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the faults and the position of each setting while a file is read. */
final class Reading {

    private final Findings faults = new Findings();
    private final Findings remarks = new Findings();
    private final Set<Integer> faultyLines = new HashSet<>();
    private final Map<String, Position> positions = new LinkedHashMap<>();

    void fault(Position position, String message, String remedy) {
        faults.add(Finding.blocker(message, remedy).at(position));
        faultyLines.add(position.line());
    }

    void remark(Position position, String message, String remedy) {
        remarks.add(Finding.note(message, remedy).at(position));
    }

    /** Whether a fault was already found in {@code line}. */
    boolean hasFaultIn(int line) {
        return faultyLines.contains(line);
    }

    void found(String path, Position position) {
        positions.putIfAbsent(path, position);
    }

    /** In the order of the file. */
    List<Finding> faults() {
        return faults.worstFirst();
    }

    /** Remarks that are not faults, in the order of the file. */
    List<Finding> remarks() {
        return remarks.worstFirst();
    }

    Locations locations() {
        return new Locations(positions);
    }
}
