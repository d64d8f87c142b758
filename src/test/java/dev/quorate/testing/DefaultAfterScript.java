package dev.quorate.testing;

import dev.quorate.session.ContextStore;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects the cluster that a script has set up, as an operator does with {@code use} afterwards. A script never changes the default
 * itself, and most tests create their cluster in one.
 *
 * @param before the contexts that existed before the script
 */
public record DefaultAfterScript(ContextStore contexts, List<String> before) {

    private static final Pattern ADVICE = Pattern.compile("to use it afterwards too, run: use (\\S+)");

    public DefaultAfterScript(ContextStore contexts) {
        this(contexts, contexts.names());
    }

    /** Follows the advice in {@code error}. Without a default, the first new context becomes it. */
    public void select(String error) {
        List<String> names = contexts.names();
        ADVICE.matcher(error)
                .results()
                .map(advice -> advice.group(1))
                .filter(names::contains)
                .forEach(contexts::use);
        names.stream()
                .filter(name -> !before.contains(name))
                .findFirst()
                .filter(_ -> contexts.current().isEmpty())
                .ifPresent(contexts::use);
    }
}
