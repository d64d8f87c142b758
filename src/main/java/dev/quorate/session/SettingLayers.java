package dev.quorate.session;

import dev.quorate.session.SettingName.Part;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources of a session's settings, highest precedence first. Only the environment and the defaults come after them.
 *
 * @param line flags of the line being run, and of the script that contains it; empty between the lines of a console
 * @param set values given by {@code set}
 * @param base the context or connection in use
 * @param confined the settings that apply only to the endpoints for which they were given; none outside of a console
 */
public record SettingLayers(SettingValues line, SettingValues set, Optional<Base> base, Set<SettingName> confined) {

    public static final SettingLayers NONE =
            new SettingLayers(SettingValues.NONE, SettingValues.NONE, Optional.empty(), Set.of());

    /**
     * The context or connection that a session is based on.
     *
     * @param name of the saved context; empty for a connection that {@code connect} made and that was not saved
     * @param chosen whether the operator asked for it or sees it in the prompt; a context that is only remembered from
     *     earlier does not apply to a line that gives endpoints
     * @param fromFlag whether {@code --context} of the running line or script has named it
     */
    public record Base(String name, SettingValues values, boolean chosen, boolean fromFlag) {
        Base(String name, SettingValues values, boolean chosen) {
            this(name, values, chosen, false);
        }

        static Base of(Context context, boolean chosen) {
            return new Base(context.name(), context.values(), chosen);
        }

        boolean saved() {
            return !name.isEmpty();
        }
    }

    /** The name of the saved context. */
    Optional<String> context() {
        return base.filter(Base::saved).map(Base::name);
    }

    public boolean hasContextFromFlag() {
        return base.filter(Base::fromFlag).isPresent();
    }

    /** Whether neither a flag nor {@code set} has replaced the endpoints of the context or connection. */
    public boolean hasEndpointsOfBase() {
        return !line.has(SettingName.ENDPOINTS) && !set.has(SettingName.ENDPOINTS);
    }

    /** Whether environment variables are ignored for the connection and the user. */
    boolean closedToEnvironment() {
        return base.filter(each -> each.saved() || each.values().has(SettingName.STATEFULSET))
                .isPresent();
    }

    /** Switches to {@code next} and drops the connection settings that flags and {@code set} gave before. */
    SettingLayers on(Optional<Base> next) {
        return new SettingLayers(line.except(Part.CONNECTION), set.except(Part.CONNECTION), next, confined);
    }

    /** Adds {@code flags} to the existing ones: a line in a script also has the flags of the script. */
    SettingLayers withLine(SettingValues flags) {
        return new SettingLayers(line.overlaidBy(flags), set, base, confined);
    }

    SettingLayers withSet(SettingValues values) {
        return new SettingLayers(line, values, base, confined);
    }

    SettingLayers withBase(Optional<Base> other) {
        return new SettingLayers(line, set, other, confined);
    }

    SettingLayers confining(Predicate<SettingName> names) {
        return new SettingLayers(
                line, set, base, Stream.of(SettingName.values()).filter(names).collect(Collectors.toUnmodifiableSet()));
    }

    /** Whether the console has a value of {@code set yes}, which holds for its present cluster only. */
    public boolean confinesYes() {
        return confined.contains(SettingName.YES) && set.has(SettingName.YES);
    }
}
