package dev.quorate.testing;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.model.spec.NodeSpec;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Hosts on which one command fails, before or after it has had its effect. A command is any call of a host, its files or its services.
 *
 * @param member on whose host it fails
 * @param number counts the commands of that host from 1; 0 for no failure
 * @param sent what that host was sent
 */
public record FailingCommand(
        String member, int number, boolean afterEffect, List<String> sent, AtomicBoolean stoppedAny) {

    /** These are answered without the host. */
    private static final Set<String> LOCAL =
            Set.of("name", "root", "isDistant", "ask", "survey", "files", "services", "equals", "hashCode", "toString");

    /** These only call other methods, which are the commands. So each of several changes to files can be the one that fails. */
    private static final Set<String> SHORTHANDS = Set.of("output", "exists", "presentText", "changeFiles");

    public FailingCommand(String member, int number, boolean afterEffect) {
        this(member, number, afterEffect, new CopyOnWriteArrayList<>(), new AtomicBoolean());
    }

    public ClusterHosts among(ClusterHosts real) {
        return spec -> {
            ClusterHosts.Hosts open = real.open(spec);
            Map<NodeSpec, Host> wrapped = new ConcurrentHashMap<>();
            return new ClusterHosts.Hosts() {
                @Override
                public Host of(NodeSpec node) {
                    return wrapped.computeIfAbsent(node, _ -> wrap(Host.class, open.of(node), node.name()));
                }

                @Override
                public void close() {
                    open.close();
                }
            };
        };
    }

    private <T> T wrap(Class<T> type, T real, String host) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                    }
                    if (SHORTHANDS.contains(method.getName())) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    if (!LOCAL.contains(method.getName())) {
                        return send(real, host, method, arguments);
                    }
                    return switch (call(real, method, arguments)) {
                        case HostFiles files -> wrap(HostFiles.class, files, host);
                        case Services services -> wrap(Services.class, services, host);
                        case null -> null;
                        case Object other -> other;
                    };
                }));
    }

    private Object send(Object real, String host, Method method, Object[] arguments) throws Throwable {
        boolean fails = host.equals(member) && count(method, arguments) == number;
        if (!fails || afterEffect) {
            if (real instanceof Services && method.getName().matches("stop|kill|killAndStop|restart")) {
                stoppedAny.set(true);
            }
            Object result = call(real, method, arguments);
            if (!fails) {
                return result;
            }
        }
        throw OperatorException.of(ExitCode.IO, "the connection to " + host + " was lost");
    }

    private int count(Method method, Object[] arguments) {
        String first = arguments == null ? "" : String.valueOf(arguments[0]);
        synchronized (sent) {
            sent.add(method.getName() + " " + first.substring(0, Math.min(first.length(), 120)));
            return sent.size();
        }
    }

    private static Object call(Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public String toString() {
        return "command %d on %s fails %s its effect: %s"
                .formatted(
                        number,
                        member,
                        afterEffect ? "after" : "before",
                        number > 0 && number <= sent.size() ? sent.get(number - 1) : "not reached");
    }
}
