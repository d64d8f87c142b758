package dev.quorate.model.spec;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member and the host it runs on.
 *
 * @param name the member's name in etcd
 * @param address for cluster traffic: an IP address, or a DNS name if the member listens on all addresses
 * @param host what SSH connects to: a public address or a host in {@code ~/.ssh/config}; {@code address} if empty
 * @param names DNS names for cluster traffic; the first is used where members are advertised by name
 * @param publicNames names and addresses by which only external clients reach the member
 * @param zone the failure domain of the host, such as a hypervisor, a rack or a data centre
 * @param ssh SSH settings that override those of the cluster
 */
public record NodeSpec(
        String name,
        String address,
        Optional<String> host,
        List<String> names,
        List<String> publicNames,
        Optional<String> zone,
        SshSpec ssh,
        MemberOverrides overrides) {

    public NodeSpec {
        names = List.copyOf(names);
        publicNames = List.copyOf(publicNames);
    }

    /** A member without overrides. */
    public NodeSpec(
            String name,
            String address,
            Optional<String> host,
            List<String> names,
            List<String> publicNames,
            Optional<String> zone,
            SshSpec ssh) {
        this(name, address, host, names, publicNames, zone, ssh, MemberOverrides.NONE);
    }

    public static NodeSpec of(String name, String address) {
        return new NodeSpec(name, address, Optional.empty(), List.of(), List.of(), Optional.empty(), SshSpec.UNSET);
    }

    /** What SSH connects to. */
    public String sshHost() {
        return host.orElse(address);
    }

    /** The DNS name to advertise: the first of {@code names}, or else the member's name. */
    public String dnsName() {
        return names.isEmpty() ? name : names.getFirst();
    }

    /** Whether {@code urlHost} is one of its addresses or names. */
    public boolean isAt(String urlHost) {
        return Stream.of(List.of(address, dnsName()), names, publicNames).anyMatch(each -> each.contains(urlHost));
    }

    public NodeSpec withName(String newName) {
        return new NodeSpec(newName, address, host, names, publicNames, zone, ssh, overrides);
    }

    public NodeSpec withAddress(String newAddress) {
        return new NodeSpec(name, newAddress, host, names, publicNames, zone, ssh, overrides);
    }

    public NodeSpec withHost(Optional<String> newHost) {
        return new NodeSpec(name, address, newHost, names, publicNames, zone, ssh, overrides);
    }

    public NodeSpec withNames(List<String> newNames) {
        return new NodeSpec(name, address, host, newNames, publicNames, zone, ssh, overrides);
    }

    public NodeSpec withPublicNames(List<String> newNames) {
        return new NodeSpec(name, address, host, names, newNames, zone, ssh, overrides);
    }

    public NodeSpec withOverrides(MemberOverrides newOverrides) {
        return new NodeSpec(name, address, host, names, publicNames, zone, ssh, newOverrides);
    }

    public NodeSpec withSsh(SshSpec newSsh) {
        return new NodeSpec(name, address, host, names, publicNames, zone, newSsh, overrides);
    }

    /**
     * Reads {@code NAME=ADDRESS}.
     *
     * @throws OperatorException if {@code text} has another form
     */
    public static NodeSpec parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 1 || equals == text.length() - 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "\"" + text + "\" does not have the form NAME=ADDRESS",
                    "for example: etcd4=10.0.0.4");
        }
        return of(text.substring(0, equals), text.substring(equals + 1));
    }

    /** The same member with {@code more} names after its own. */
    public NodeSpec withMoreNames(Collection<String> more) {
        return more.isEmpty()
                ? this
                : withNames(Stream.concat(names().stream(), more.stream()).toList());
    }

    /** Empty unless the member is a container. */
    public Optional<ContainerSpec> container() {
        return overrides.service().flatMap(ServiceSpec::container);
    }

    public static boolean isValidName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
    }
}
