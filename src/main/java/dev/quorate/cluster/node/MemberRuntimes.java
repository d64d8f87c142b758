package dev.quorate.cluster.node;

import dev.quorate.model.spec.ServiceSpec;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;

/** The runtimes that are listed in {@code META-INF/services}. */
final class MemberRuntimes {

    private static final Map<ServiceSpec.Manager, MemberRuntime> ALL = new EnumMap<>(ServiceSpec.Manager.class);

    static {
        ServiceLoader.load(MemberRuntime.class, MemberRuntime.class.getClassLoader())
                .forEach(runtime -> ALL.put(runtime.manager(), runtime));
    }

    private MemberRuntimes() {}

    static MemberRuntime of(ServiceSpec.Manager manager) {
        return Objects.requireNonNull(ALL.get(manager), manager::name);
    }
}
