package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** Test hosts that the cluster file names by their SSH aliases. A member can move to a spare machine; the alias stays with the retired one. */
final class AliasSite extends HostSite {

    static final int HOSTS = 5;
    private static final String SPARE = "etcd" + HOSTS;

    private volatile String moved = "";

    AliasSite(TestHosts hosts, Path home) throws IOException {
        super(hosts, home);
        Files.copy(
                hosts.sshConfig(), Files.createDirectories(home.resolve(".ssh")).resolve("config"));
    }

    @Override
    String machine(String member) {
        return member.equals(moved) ? SPARE : member;
    }

    @Override
    public String settings() {
        return "";
    }

    @Override
    public Optional<String> alias(String member) {
        return Optional.of(machine(member));
    }

    @Override
    public String adoptionFlags() {
        return "--hosts " + History.FOUNDERS.stream().map(this::machine).collect(Collectors.joining(","));
    }

    @Override
    public void readdress(String member) {
        moved = member;
    }
}
