package dev.quorate.model.nodeconfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Environment variables that a file sets.
 *
 * @param faults what in the file probably does not have the intended effect, one sentence each
 */
record ConfigurationVariables(Map<String, String> values, List<String> faults) {

    ConfigurationVariables {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        faults = List.copyOf(faults);
    }

    /** These variables and {@code weaker}; if both set a variable, the value from these is used. */
    ConfigurationVariables over(ConfigurationVariables weaker) {
        Map<String, String> all = new LinkedHashMap<>(weaker.values);
        all.putAll(values);
        List<String> both = new ArrayList<>(weaker.faults);
        both.addAll(faults);
        return new ConfigurationVariables(all, both);
    }
}
