package dev.quorate.testing;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The seeds of a generated test, written as {@code 7,20-30}. */
public final class SeedList {

    private SeedList() {}

    /** The seeds that {@code -Dseed} names, or else {@code standard}. */
    public static List<Long> chosen(String standard) {
        return parse(System.getProperty("seed", standard));
    }

    public static List<Long> parse(String seeds) {
        return Stream.of(seeds.split(","))
                .map(range -> List.of(range.split("-")))
                .flatMap(ends -> LongStream.rangeClosed(Long.parseLong(ends.getFirst()), Long.parseLong(ends.getLast()))
                        .boxed())
                .toList();
    }
}
