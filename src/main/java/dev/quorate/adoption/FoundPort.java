package dev.quorate.adoption;

import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.PortSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the sources of a row say about one port of its member: where it listens, what it advertises, and what the member list has. If
 * they contradict each other so that the port cannot work, the right URL is the one that most of them and the other members agree on.
 */
record FoundPort(Kind kind, Roster.Row row) {

    enum Kind {
        CLIENTS(Setting.LISTEN_CLIENT_URLS, Setting.ADVERTISE_CLIENT_URLS, 2379),
        PEERS(Setting.LISTEN_PEER_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS, 2380);

        @SuppressWarnings("ImmutableEnumChecker") // a setting is a constant
        private final Setting listen;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Setting advertise;

        private final int standard;

        Kind(Setting listen, Setting advertise, int standard) {
            this.listen = listen;
            this.advertise = advertise;
            this.standard = standard;
        }
    }

    private FoundMember member() {
        return row.etcd().member();
    }

    private FoundUrl byDefault() {
        return new FoundUrl("http", "localhost", OptionalInt.of(kind.standard));
    }

    private List<FoundUrl> listening() {
        return member().urls(kind.listen).isEmpty() ? List.of(byDefault()) : member().urls(kind.listen);
    }

    FoundUrl advertised() {
        return member().mainUrl(kind.advertise).orElseGet(this::byDefault);
    }

    private Optional<FoundUrl> listed() {
        return row.entry().filter(_ -> kind == Kind.PEERS).stream()
                .flatMap(entry -> entry.peerUrls().stream())
                .flatMap(url -> FoundUrl.parse(url).stream())
                .min(Comparator.comparing(url -> !url.equals(advertised())));
    }

    private Stream<FoundUrl> sources() {
        return Stream.of(listed().stream(), Stream.of(advertised()), listening().stream())
                .flatMap(urls -> urls);
    }

    /** Values that a script computes, sockets and URLs that etcd itself rejects are not judged. */
    private boolean isUnderstood() {
        return Stream.of(kind.listen, kind.advertise)
                        .allMatch(setting -> member().urls(setting).size()
                                == member().list(setting).size())
                && sources()
                        .allMatch(url ->
                                url.scheme().startsWith("http") && url.port().isPresent());
    }

    private boolean hasCertificate() {
        PortSettings tls = kind == Kind.PEERS ? PortSettings.PEERS : PortSettings.CLIENTS;
        return member().setting(tls.certificate()).isPresent() || member().isOn(tls.auto());
    }

    private boolean isOwn(FoundUrl url) {
        return row.etcd().addresses().has(url.host());
    }

    private boolean canListen(FoundUrl url) {
        return (!url.encrypted() || hasCertificate()) && !row.etcd().addresses().cannotBind(url.host());
    }

    /** A name, or an address that the host does not have, may be translated to any address but loopback. */
    private boolean listensAt(FoundUrl url) {
        return listening().stream()
                .filter(own -> own.isLike(url) && canListen(own))
                .anyMatch(own -> own.everywhere()
                        || own.host().equals(url.host())
                        || (own.loopback() ? url.loopback() : !url.loopback() && !(isOwn(own) && isOwn(url))));
    }

    /** @param others the same port of the other rows */
    private boolean leadsHere(FoundUrl url, List<FoundPort> others) {
        boolean local = kind == Kind.PEERS && url.loopback();
        return isOwn(url)
                || others.stream()
                        .noneMatch(other -> other.isOwn(url)
                                || (local && !other.advertised().loopback()));
    }

    /** An only member has no use for its peer port, but etcd still opens it. */
    boolean works(List<FoundPort> others) {
        if (!isUnderstood()) {
            return true;
        }
        boolean rejected = kind == Kind.CLIENTS
                && member().urls(kind.advertise).isEmpty()
                && !member().urls(kind.listen).isEmpty()
                && member().found().form() != ConfigurationForm.YAML_FILE;
        if (rejected || !listening().stream().allMatch(this::canListen)) {
            return false;
        }
        if (kind == Kind.CLIENTS
                && isClosed()
                && !others.isEmpty()
                && others.stream().noneMatch(FoundPort::isClosed)) {
            return false;
        }
        if (kind == Kind.PEERS && isOfOnlyMember(others)) {
            return true;
        }
        FoundUrl used = listed().orElse(advertised());
        return listensAt(used) && leadsHere(used, others) && used.mayBe(advertised());
    }

    /** The hosts of other members may not have been reached, so {@code others} alone does not show this. */
    boolean isOfOnlyMember(List<FoundPort> others) {
        int members = row.etcd().hasServed()
                ? row.etcd().listed().size()
                : member().list(Setting.INITIAL_CLUSTER).size();
        return others.isEmpty() && members <= 1;
    }

    /** Whether it advertises an address of its host, but must listen at one that the host lacks. */
    boolean listensOnOtherHost() {
        return isOwn(advertised())
                && listening().stream().anyMatch(url -> row.etcd().addresses().cannotBind(url.host()));
    }

    private boolean isClosed() {
        return listening().stream().allMatch(FoundUrl::loopback);
    }

    /** The URL that others use, if its host lacks that address and has another for this port. */
    Optional<FoundUrl> translated() {
        return Optional.of(listed().orElse(advertised()))
                .filter(url -> isUnderstood() && url.isAddress() && !url.loopback() && !url.everywhere() && !isOwn(url))
                .filter(_ -> ownAddress().isPresent());
    }

    /** Whether a proxy may serve the advertised URL: neither its own etcd nor that of another member listens there. */
    boolean mayBeForwarded(List<FoundPort> others) {
        return listening().stream().allMatch(this::canListen)
                && others.stream().noneMatch(other -> other.isOwn(advertised()) && other.listensAt(advertised()))
                && !member().urls(kind.advertise).isEmpty()
                && listed().stream().allMatch(advertised()::mayBe)
                && !listensAt(advertised())
                && !opensPortOf(advertised());
    }

    /** With any scheme. */
    private boolean opensPortOf(FoundUrl url) {
        return isOwn(url)
                && listening().stream()
                        .anyMatch(own -> own.port().equals(url.port())
                                && (own.everywhere() || own.host().equals(url.host())));
    }

    /**
     * The settings with which it would work; empty if the sources do not show them.
     *
     * @param model the same port of a row on which it works
     * @param dead a URL that is known to lead nowhere
     */
    Map<Setting, String> corrections(List<FoundPort> others, Optional<FoundPort> model, Optional<FoundUrl> dead) {
        Optional<String> address = address(model);
        boolean widens = isClosed()
                && address.filter(own -> !byDefault().at(own).loopback()).isPresent()
                && model.filter(other -> !other.isClosed()).isEmpty();
        if (address.isEmpty() || (widens && kind == Kind.CLIENTS)) {
            return Map.of(); // it may be closed on purpose, and may have no authentication
        }
        FoundUrl usual = model.map(FoundPort::advertised)
                .orElse(new FoundUrl(hasCertificate() ? "https" : "http", "", OptionalInt.of(kind.standard)))
                .at(address.get());
        return Stream.concat(Stream.of(usual), sources())
                .filter(url -> !url.everywhere() && url.loopback() == usual.loopback() && leadsHere(url, others))
                .filter(url -> url.encrypted() ? hasCertificate() : !usual.encrypted())
                .filter(url -> (canListen(url) || listensAt(url)) && !dead.equals(Optional.of(url)))
                .max(Comparator.comparingLong(url -> votes(url, usual)))
                .map(right -> settingsFor(right, address.get(), model))
                .orElse(Map.of());
    }

    private long votes(FoundUrl url, FoundUrl usual) {
        return Stream.of(
                        url.equals(advertised()),
                        listed().equals(Optional.of(url)),
                        listensAt(url),
                        url.isLike(usual),
                        isOwn(url) || !url.isAddress())
                .filter(agrees -> agrees)
                .count();
    }

    /** The address of its host for this port. That of the other port counts only where the members have one network for both. */
    private Optional<String> address(Optional<FoundPort> model) {
        Optional<String> own = ownAddress();
        if (own.isEmpty()
                && kind == Kind.CLIENTS
                && sources().allMatch(FoundUrl::loopback)
                && model.stream().allMatch(FoundPort::isClosed)) {
            return Optional.of(advertised().host());
        }
        boolean oneNetwork = model.stream()
                .allMatch(other -> other.ownAddress().equals(other.opposite().ownAddress()));
        return own.or(() -> oneNetwork ? opposite().ownAddress() : Optional.empty());
    }

    private Optional<String> ownAddress() {
        return sources().filter(this::isOwn).map(FoundUrl::host).findFirst();
    }

    private FoundPort opposite() {
        return new FoundPort(kind == Kind.PEERS ? Kind.CLIENTS : Kind.PEERS, row);
    }

    private Map<Setting, String> settingsFor(FoundUrl right, String address, Optional<FoundPort> model) {
        Map<Setting, String> settings = new TreeMap<>();
        if (!member().urls(kind.advertise).contains(right)) {
            settings.put(kind.advertise, right.text());
        }
        if (!listensAt(right) || !listening().stream().allMatch(this::canListen)) {
            boolean everywhere = listening().stream().anyMatch(FoundUrl::everywhere);
            Stream<FoundUrl> local = Stream.concat(
                            member().urls(kind.listen).stream(),
                            model.stream().flatMap(other -> other.listening().stream()))
                    .filter(url -> url.loopback() && kind == Kind.CLIENTS && !everywhere && canListen(url));
            settings.put(
                    kind.listen,
                    Stream.concat(Stream.of(right.at(everywhere ? "0.0.0.0" : address)), local)
                            .map(FoundUrl::text)
                            .distinct()
                            .collect(Collectors.joining(",")));
        }
        return settings;
    }
}
