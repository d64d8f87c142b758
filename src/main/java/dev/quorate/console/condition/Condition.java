package dev.quorate.console.condition;

import dev.quorate.console.line.Word;
import dev.quorate.kernel.output.Quoting;

/** A parsed condition. */
sealed interface Condition {

    boolean holds(Evidence evidence) throws InterruptedException;

    /** Every voting member answers and knows a leader, and there is no alarm. */
    record Healthy() implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return evidence.healthy();
        }
    }

    /** The cluster has a quorum. */
    record HasQuorum() implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return evidence.quorum();
        }
    }

    /** There is a key. */
    record Exists(Word key) implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            boolean exists = evidence.facts().exists(key.text());
            evidence.add((exists ? "there is a key " : "there is no key ") + Quoting.of(key.text()));
            return exists;
        }
    }

    /** Two values compare as stated. */
    record Compares(Operand left, ValueComparison comparison, Operand right) implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return comparison.holds(left.value(evidence), right.value(evidence));
        }
    }

    /** The opposite. */
    record Not(Condition inner) implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return !inner.holds(evidence);
        }
    }

    /** Both hold. The second is evaluated only if the first holds. */
    record And(Condition first, Condition second) implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return first.holds(evidence) && second.holds(evidence);
        }
    }

    /** At least one holds. The second is evaluated only if the first does not hold. */
    record Or(Condition first, Condition second) implements Condition {
        @Override
        public boolean holds(Evidence evidence) throws InterruptedException {
            return first.holds(evidence) || second.holds(evidence);
        }
    }
}
