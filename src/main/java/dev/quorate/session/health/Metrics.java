package dev.quorate.session.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Prometheus metrics of one member at one moment. */
public record Metrics(List<Sample> samples) {

    public static final Metrics NONE = new Metrics(List.of());

    private static final Pattern LINE = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})?\\s+(\\S+).*");

    /** With possessive quantifiers, because a long value would otherwise overflow the stack. */
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** A single value: {@code grpc_server_handled_total{grpc_code="OK"} 12}. */
    public record Sample(String name, Map<String, String> labels, double value) {

        public String label(String label) {
            return labels.getOrDefault(label, "");
        }
    }

    public Metrics {
        samples = List.copyOf(samples);
    }

    /** @param page in Prometheus' text format; invalid lines are ignored */
    public static Metrics parse(String page) {
        return parse(page, List.of(""));
    }

    /**
     * Reads a part of a page. If a page is read every second, this saves most of the time.
     *
     * @param beginnings of the lines to read
     */
    public static Metrics parse(String page, List<String> beginnings) {
        List<Sample> samples = new ArrayList<>();
        int begin = 0;
        while (begin < page.length()) {
            int next = page.indexOf('\n', begin);
            int end = next < 0 ? page.length() : next;
            if (isWanted(page, begin, beginnings)) {
                sample(page.substring(begin, end)).ifPresent(samples::add);
            }
            begin = end + 1;
        }
        return new Metrics(samples);
    }

    private static boolean isWanted(String page, int begin, List<String> beginnings) {
        for (String wanted : beginnings) {
            if (page.startsWith(wanted, begin)) {
                return true;
            }
        }
        return false;
    }

    private static Optional<Sample> sample(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, String> labels = new HashMap<>();
        if (parts.group(2) != null) {
            LABEL.matcher(parts.group(2)).results().forEach(label -> labels.put(label.group(1), label.group(2)));
        }
        return number(parts.group(3)).map(value -> new Sample(parts.group(1), Map.copyOf(labels), value));
    }

    /** A value or the bound of a bucket; empty if {@code text} is not a number. */
    static Optional<Double> number(String text) {
        try {
            return Optional.of(Double.parseDouble(text.replace("+Inf", "Infinity")));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The samples of a metric, one for each set of labels. */
    public List<Sample> of(String name) {
        return samples.stream().filter(sample -> sample.name().equals(name)).toList();
    }

    /** The values that {@code label} has in the samples of a metric, sorted. */
    public List<String> labels(String name, String label) {
        return of(name).stream()
                .map(sample -> sample.label(label))
                .distinct()
                .sorted()
                .toList();
    }

    /** The sum over all labels; empty if the member does not have the metric. */
    public Optional<Double> value(String name) {
        return of(name).stream().map(Sample::value).reduce(Double::sum);
    }

    /** The sum of the samples that match {@code wanted}; 0 if there are none. */
    public double sum(String name, Predicate<Sample> wanted) {
        return of(name).stream().filter(wanted).mapToDouble(Sample::value).sum();
    }
}
