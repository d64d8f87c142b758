package dev.quorate.cluster.container;

import dev.quorate.adapter.remote.ContainerName;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a container is made, according to its engine or to the unit that creates it.
 *
 * @param image as its owner wrote it
 * @param imageId the image that the container really has
 * @param command the entry point with its arguments
 * @param networks empty if it uses the network of the host
 * @param ports in the form of {@code --publish}
 * @param options the other options that a container in its place needs
 * @param traits see {@link Traits}
 */
public record ContainerDefinition(
        ContainerName id,
        String image,
        String imageId,
        List<String> command,
        Map<String, String> variables,
        List<Mount> mounts,
        List<Network> networks,
        List<String> ports,
        List<String> options,
        Traits traits) {

    /**
     * @param source the directory or file on the host
     * @param volume what {@code --volume} takes before the first colon: the name of a volume, or {@code source}
     * @param relabel {@code z} or {@code Z} if the engine gives the files an SELinux label, or empty text
     * @param onDemand whether the host has the files at {@code source} only while a container uses the volume
     */
    public record Mount(Path source, Path target, String volume, boolean writable, String relabel, boolean onDemand) {

        /** @param modes as after the second colon of {@code --volume} */
        static Mount of(String volume, Path source, Path target, boolean writable, String modes) {
            String relabel = Stream.of(modes.split(","))
                    .filter(mode -> mode.equalsIgnoreCase("z"))
                    .findFirst()
                    .orElse("");
            return new Mount(source, target, volume, writable, relabel, false);
        }

        boolean isNamed() {
            return !volume.startsWith("/");
        }

        /** The option that gives another container this mount. */
        String option() {
            String modes = Stream.of(writable ? "" : "ro", relabel)
                    .filter(mode -> !mode.isEmpty())
                    .collect(Collectors.joining(","));
            return "--volume=" + volume + ":" + target + (modes.isEmpty() ? "" : ":" + modes);
        }
    }

    /** @param address its fixed address, or empty text */
    public record Network(String name, List<String> aliases, String address) {}

    /**
     * @param user as in {@code --user}, or empty text
     * @param layer the directory of the host with the files that are on no volume, if there is one
     * @param project of Compose, or empty text
     * @param disposable whether the container is removed when it stops, or belongs to a unit
     * @param swarmTask whether Docker Swarm replaces the container when it stops
     */
    public record Traits(
            String user,
            Path workingDirectory,
            Optional<Path> layer,
            String project,
            boolean disposable,
            boolean swarmTask) {}

    /** One of {@link #ports}: the address and the port on the host, and the port in the container. */
    public static final Pattern PUBLISHED = Pattern.compile("(?:(.+):)?(\\d+):(\\d+)(?:/tcp)?");

    /** The words of an entry point that runs the command after it. */
    private static final String WRAPPER =
            "(.*/)?((ba|da|a)?sh|.*\\.sh|.*entrypoint.*|tini|(dumb-|podman-|docker-)?init|catatonit|env|nice|--)";

    /** The path on the host of {@code path} in the container; empty if it is on no volume. */
    public Optional<Path> onHost(Path path) {
        return mountOf(path).map(mount -> mount.source().resolve(mount.target().relativize(inside(path))));
    }

    /** The innermost mount that has {@code path}. */
    Optional<Mount> mountOf(Path path) {
        Path absolute = inside(path);
        return mounts.stream()
                .filter(mount -> absolute.startsWith(mount.target()))
                .max(Comparator.comparingInt(mount -> mount.target().getNameCount()));
    }

    ContainerDefinition withMounts(List<Mount> newMounts) {
        return new ContainerDefinition(
                id, image, imageId, command, variables, newMounts, networks, ports, options, traits);
    }

    /** {@code path} as an absolute path in the container. */
    public Path inside(Path path) {
        return traits.workingDirectory().resolve(path).normalize();
    }

    /** The fixed TCP ports that it publishes on the host. */
    public List<URI> published() {
        return ports.stream()
                .map(PUBLISHED::matcher)
                .filter(Matcher::matches)
                .map(port -> URI.create(
                        "tcp://%s:%s".formatted(Objects.requireNonNullElse(port.group(1), "0.0.0.0"), port.group(2))))
                .toList();
    }

    public boolean usesHostNetwork() {
        return networks.isEmpty();
    }

    /** Whether it lives in the network of another container or of a pod, or has none. */
    public boolean lacksOwnNetwork() {
        return networks.stream().anyMatch(network -> network.name().matches("none|(container|ns|pod):.*"));
    }

    /** Whether only the other containers of its networks know it as {@code host}. */
    public boolean hasAlias(String host) {
        return !usesHostNetwork()
                && (id.name().equals(host)
                        || networks.stream()
                                .anyMatch(network -> network.aliases().contains(host)
                                        || network.address().equals(host)));
    }

    /** Present if the container is started through the scripts of Bitnami's image. */
    public Optional<BitnamiImage> bitnami() {
        return BitnamiImage.of(command, variables);
    }

    /** The command line from etcd on, or from a shell whose script has it; empty if the container runs no member. */
    public List<String> etcdCommand() {
        Optional<BitnamiImage> scripted = bitnami().filter(BitnamiImage::runsSetup);
        if (scripted.isPresent()) {
            return scripted.get().etcdCommand();
        }
        for (int index = 0; index < command.size(); index++) {
            String word = command.get(index);
            boolean script = index + 2 < command.size()
                    && command.get(index + 1).matches("-[a-z]*c")
                    && word.endsWith("sh")
                    && command.get(index + 2).matches("(?s)(.*[\\s/;])?etcd(\\s.*)?");
            if (script || word.matches("(/.*/)?etcd")) {
                List<String> etcd = command.subList(index, command.size());
                return etcd.contains("grpc-proxy") || etcd.contains("gateway") ? List.of() : etcd;
            }
            if (!word.matches(WRAPPER)) {
                return List.of();
            }
        }
        return List.of();
    }

    /** The etcd program, as an entry point for another container of the same image. */
    public String program() {
        return etcdCommand().stream()
                .limit(1)
                .filter(word -> word.endsWith("etcd"))
                .findFirst()
                .orElse("etcd");
    }
}
