package dev.quorate.feature.admin.cluster.lint;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Looks up the addresses of names. */
@FunctionalInterface
public interface NameResolver {

    /** Looks up nothing, so that no name is reported. */
    NameResolver OFF = names -> Map.of();

    /**
     * Returns the addresses of each of {@code names}, IPv6 addresses in the form of RFC 5952; an empty list if a name
     * has none. Names that were not looked up are left out.
     */
    Map<String, List<String>> resolve(Set<String> names) throws InterruptedException;
}
