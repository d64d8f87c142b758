package dev.quorate.adapter.etcd;

/**
 * One condition of a transaction. It compares a key's version, create revision, mod revision or lease with a number, or
 * its value with bytes.
 */
public sealed interface Compare {

    Bytes key();

    Operator operator();

    enum Operator {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    enum NumberTarget {
        VERSION,
        CREATE,
        MODIFY,
        LEASE
    }

    record OfNumber(Bytes key, Operator operator, NumberTarget target, long number) implements Compare {}

    record OfValue(Bytes key, Operator operator, Bytes value) implements Compare {}
}
