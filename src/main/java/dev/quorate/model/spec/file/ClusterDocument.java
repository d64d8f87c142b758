package dev.quorate.model.spec.file;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.Node;

/**
 * The content of a cluster file and its faults.
 *
 * @param faulty the settings as far as they could be read; code that acts on them must use {@link #spec} instead
 * @param faults in the order of the file
 * @param remarks settings that work but should be written differently, in the order of the file
 * @param locations the position of each setting
 */
public record ClusterDocument(
        Path file, String text, ClusterSpec faulty, List<Finding> faults, List<Finding> remarks, Locations locations) {

    public ClusterDocument {
        faults = List.copyOf(faults);
        remarks = List.copyOf(remarks);
    }

    /** Reads {@code text}, which came from {@code file}. */
    public static ClusterDocument parse(Path file, String text) {
        Reading reading = new Reading();
        Optional<Node> node = YamlNodes.compose(text, reading);
        boolean unreadable = node.isEmpty() && !reading.faults().isEmpty();
        Reading details = unreadable ? new Reading() : reading;
        Section root = Section.root(node.orElse(null), details);
        ClusterSpec spec = ClusterKeys.ALL.read(root, null, ClusterKeys.BASE);
        Contradictions.find(spec, details);
        return new ClusterDocument(file, text, spec, reading.faults(), reading.remarks(), reading.locations());
    }

    /**
     * The settings in the file.
     *
     * @throws OperatorException with all its faults, if it has any
     */
    public ClusterSpec spec() {
        if (faults.isEmpty()) {
            return faulty;
        }
        String count = faults.size() == 1 ? "an error" : faults.size() + " errors";
        String lines = faults.stream().map(fault -> "\n  " + fault).collect(Collectors.joining());
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                file + " has " + count + ":" + lines,
                "correct the file, then run: cluster lint");
    }
}
