package dev.quorate.session.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.FirstKeys;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ApplicationFinder;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.model.application.PatroniMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches a running cluster for the keys of known applications, with a number of requests that does not grow with the number of keys.
 * etcd counts the rest of a range for each page, so reading all keys in pages would take quadratic time.
 */
final class KeySearch {

    private static final int PAGE = 1000;
    private static final int MAX_PAGES = 8;
    private static final int MAX_LEASES = 50;
    private static final int MAX_CANDIDATES = 50;
    private static final int KEYS_OF_AN_APPLICATION = 100;

    /** Leases of sessions are short and have few keys. Listing the keys of a lease for a bulk of records has no limit. */
    private static final long LONGEST_SESSION_SECONDS = 300;

    private final EtcdClient client;
    private final ApplicationFinder finder = new ApplicationFinder();
    private boolean complete = true;

    KeySearch(EtcdClient client) {
        this.client = client;
    }

    boolean isComplete() {
        return complete;
    }

    void run() {
        readPages();
        if (complete) {
            return;
        }
        Stream.of(Application.values())
                .map(application -> application.keys().usualPrefix())
                .distinct()
                .forEach(this::readFirst);
        readLeases();
        finder.undecided().stream().limit(MAX_CANDIDATES).forEach(this::readMarkers);
    }

    /** Reads from the first key on, and skips the rest of a directory that has filled half a page. */
    private void readPages() {
        Bytes next = Bytes.EMPTY;
        for (int page = 0; page < MAX_PAGES; page++) {
            FirstKeys first = client.keys().first(KeyRange.from(next), PAGE);
            List<Bytes> keys = first.keys();
            add(keys);
            if (!first.more() || keys.isEmpty()) {
                return;
            }
            Optional<Bytes> crowded =
                    directory(keys.get(keys.size() / 2).word(), keys.getLast().word());
            complete &= crowded.isEmpty();
            next = crowded.map(KeyRange::endOfPrefix).orElseGet(() -> KeyRange.after(keys.getLast()));
        }
        complete = false;
    }

    /** The directory of the first level below the root that both keys are in. */
    private static Optional<Bytes> directory(String first, String last) {
        String directory = first.substring(0, first.indexOf('/', 1) + 1);
        return !directory.isEmpty() && last.startsWith(directory) ? Optional.of(Bytes.of(directory)) : Optional.empty();
    }

    private void readFirst(String prefix) {
        add(client.keys()
                .first(KeyRange.prefix(Bytes.of(prefix)), KEYS_OF_AN_APPLICATION)
                .keys());
    }

    private void readLeases() {
        for (long id : client.leases().list().ids().stream().limit(MAX_LEASES).toList()) {
            if (client.leases().timeToLive(id, false).grantedTtl() <= LONGEST_SESSION_SECONDS) {
                add(client.leases().timeToLive(id, true).keys());
            }
        }
    }

    private void readMarkers(FoundApplication candidate) {
        candidate.application().keys().markers().forEach(marker -> readFirst(candidate.prefix() + marker));
    }

    private void add(List<Bytes> keys) {
        keys.forEach(key -> finder.add(key.word()));
    }

    List<SeenApplication> applications() {
        List<FoundApplication> found = finder.found();
        List<SeenApplication> applications = new ArrayList<>();
        for (FoundApplication each : found) {
            List<KeyValue> sessions = sessions(each);
            long leased = sessions.stream().filter(key -> key.lease() != 0).count();
            List<PatroniMember> nodes = each.application() == Application.PATRONI
                    ? sessions.stream().map(PatroniMember::of).toList()
                    : List.of();
            applications.add(SeenApplication.of(withRole(each, found), leased, configuration(each), nodes));
        }
        return applications;
    }

    /** The main cluster of Kubernetes always has namespaces. They can be below a longer prefix, which is then found too. */
    private FoundApplication withRole(FoundApplication one, List<FoundApplication> all) {
        boolean second = one.application() == Application.KUBERNETES
                && all.stream()
                        .filter(each -> each.application() == Application.KUBERNETES
                                && each.prefix().startsWith(one.prefix()))
                        .map(each -> KeyRange.prefix(Bytes.of(each.prefix() + "namespaces/")))
                        .allMatch(namespaces ->
                                client.keys().first(namespaces, 1).keys().isEmpty());
        return second ? new FoundApplication(Application.KUBERNETES_OVERRIDE, one.prefix()) : one;
    }

    /** Reads the values too, because etcd 3.7 omits the leases if only keys are requested. */
    private List<KeyValue> sessions(FoundApplication found) {
        Bytes prefix = Bytes.of(found.prefix() + found.application().keys().sessions());
        RangeRequest request = RangeRequest.of(KeyRange.prefix(prefix)).withLimit(KEYS_OF_AN_APPLICATION);
        return read(request);
    }

    private String configuration(FoundApplication found) {
        if (found.application() != Application.PATRONI) {
            return "";
        }
        return read(RangeRequest.of(KeyRange.single(Bytes.of(found.prefix() + "config")))).stream()
                .map(key -> key.value().text())
                .findFirst()
                .orElse("");
    }

    private List<KeyValue> read(RangeRequest request) {
        return client.keys().range(request.withSerializable(true)).keyValues();
    }
}
