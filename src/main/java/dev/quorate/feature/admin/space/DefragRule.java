package dev.quorate.feature.admin.space;

import dev.quorate.kernel.command.BadValueException;
import java.util.List;

/**
 * Which members are worth defragmenting: {@code fragmented > 40% || free > 200MiB}.
 *
 * <pre>
 * rule       = all { "||" all }
 * all        = term { "&amp;&amp;" term }
 * term       = "(" rule ")" | measure comparison amount
 * measure    = "fragmented" | "full" | "free" | "used" | "size"
 * comparison = "&gt;" | "&gt;=" | "&lt;" | "&lt;="
 * amount     = number "%" | number ( "B" | "kB" | "MB" | "GB" | "KiB" | "MiB" | "GiB" )
 * </pre>
 */
sealed interface DefragRule {

    /** The default rule: for 10% free space or less, defragmenting costs more than it gains. */
    DefragRule DEFAULT = new Comparison(Measure.FRAGMENTED, Relation.MORE, 10);

    DefragRule HALF_FULL = new Comparison(Measure.FULL, Relation.AT_LEAST, 50);

    /**
     * The rule for a database that is full or fills up: any that takes half of its quota. Its free space is not considered, because
     * etcd may still count the pages that a compaction has just freed as used.
     */
    DefragRule SCARCE = new Any(List.of(DEFAULT, HALF_FULL));

    boolean holds(MemberSpace space);

    /** Holds if at least one of {@code rules} holds. */
    record Any(List<DefragRule> rules) implements DefragRule {
        @Override
        public boolean holds(MemberSpace space) {
            return rules.stream().anyMatch(rule -> rule.holds(space));
        }
    }

    /** Holds if all of {@code rules} hold. */
    record All(List<DefragRule> rules) implements DefragRule {
        @Override
        public boolean holds(MemberSpace space) {
            return rules.stream().allMatch(rule -> rule.holds(space));
        }
    }

    /**
     * Compares a measure of a database with an amount. Does not hold if the measure is unknown, as the quota may be.
     *
     * @param amount in percent or bytes
     */
    record Comparison(Measure measure, Relation relation, double amount) implements DefragRule {
        @Override
        public boolean holds(MemberSpace space) {
            double value = measure.of(space);
            return switch (relation) {
                case MORE -> value > amount;
                case AT_LEAST -> value >= amount;
                case LESS -> value < amount;
                case AT_MOST -> value <= amount;
            };
        }
    }

    /** A comparison operator. */
    enum Relation {
        MORE,
        AT_LEAST,
        LESS,
        AT_MOST
    }

    /** The measure of a database that a rule compares. */
    enum Measure {
        /** Free space within the file, as a percentage of its size. */
        FRAGMENTED,
        /** Size of the file, as a percentage of the quota. */
        FULL,
        FREE,
        USED,
        SIZE;

        boolean percentage() {
            return this == FRAGMENTED || this == FULL;
        }

        double of(MemberSpace space) {
            return switch (this) {
                case FRAGMENTED -> space.fragmented();
                case FULL -> space.full().orElse(Double.NaN);
                case FREE -> space.free();
                case USED -> space.used();
                case SIZE -> space.size();
            };
        }
    }

    /** @throws BadValueException saying what is wrong and where */
    static DefragRule parse(String text) throws BadValueException {
        return new DefragRuleParser(text).parse();
    }
}
