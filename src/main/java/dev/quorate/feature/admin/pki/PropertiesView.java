package dev.quorate.feature.admin.pki;

import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.Locale;

/** The properties of one object, one per line. */
record PropertiesView(List<Property> properties) implements View {

    /**
     * @param values none, one or several
     * @param list whether it is always a list in JSON, even with a single value
     */
    record Property(String name, List<String> values, boolean list) {
        Property {
            values = List.copyOf(values);
        }

        Property(String name, List<String> values) {
            this(name, values, true);
        }

        /** A property with a single value, or with none if {@code value} is empty. */
        Property(String name, String value) {
            this(name, value.isEmpty() ? List.of() : List.of(value), false);
        }

        /** The name in JSON: {@code validUntil} for {@code valid until}. */
        private String key() {
            StringBuilder key = new StringBuilder();
            for (String word : name.split(" ")) {
                key.append(key.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
            }
            return key.toString();
        }

        private String text() {
            return String.join(", ", values);
        }
    }

    PropertiesView {
        properties = properties.stream()
                .filter(property -> !property.values().isEmpty())
                .toList();
    }

    static PropertiesView of(Property... properties) {
        return new PropertiesView(List.of(properties));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        for (Property property : properties) {
            List<Tree> values = property.values().stream().map(Tree::of).toList();
            fields.put(property.key(), property.list() ? Tree.array(values) : values.getFirst());
        }
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("PROPERTY", "VALUE"),
                properties.stream()
                        .map(property -> List.of(property.name(), property.text()))
                        .toList());
    }

    @Override
    public void lines(LineSink out) {
        int width = properties.stream()
                .mapToInt(property -> property.name().length())
                .max()
                .orElse(0);
        for (Property property : properties) {
            out.line("%-" + (width + 1) + "s %s", property.name() + ":", property.text());
        }
    }

    @Override
    public void fields(LineSink out) {
        properties.forEach(property -> property.values()
                .forEach(value -> out.line(GoText.quote(property.name()) + " : " + GoText.quote(value))));
    }
}
