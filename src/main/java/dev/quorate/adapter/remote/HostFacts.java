package dev.quorate.adapter.remote;

import java.util.List;

/**
 * Facts about a host.
 *
 * @param kernel as {@code uname -s} prints it: {@code Linux}
 * @param architecture as {@code uname -m} prints it: {@code x86_64}
 * @param system the distribution: {@code debian 12}
 * @param user the user that commands run as
 */
public record HostFacts(String kernel, String architecture, String system, String user) {

    private static final ShellScript INSPECT = ShellScript.file("host-system", "inspect the host");

    /** Gathers the facts of {@code host} with one command. */
    public static HostFacts of(Host host) throws InterruptedException {
        List<String> lines = host.run(INSPECT.reads()).orThrow().lines();
        return new HostFacts(
                lines.get(0), lines.get(1), lines.size() > 3 ? lines.get(3).strip() : "", lines.get(2));
    }

    /** The architecture as etcd's releases name it: {@code amd64}, {@code arm64}. */
    public String releaseArchitecture() {
        return switch (architecture) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> architecture;
        };
    }
}
