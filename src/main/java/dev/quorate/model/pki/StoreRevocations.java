package dev.quorate.model.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.DirectoryFailures;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.adapter.x509.Validity;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The revoked certificates of a store, and the revocation list that etcd reads as {@code client-crl-file} and {@code peer-crl-file}.
 * A list only grows: it has the revocations of the index, and all entries of the lists that it replaces. etcd looks only at
 * the serials in it, and not at its issuer, signature or dates. So a list outlives the rotation of its CA.
 */
public record StoreRevocations(PkiStore store) {

    /** The revocation list. It is in DER, because etcd 3.6 and later cannot read PEM, and then refuse every client. */
    public static final String LIST = "ca.crl";

    public static final Duration LIST_VALIDITY = Duration.ofDays(365);

    /** The field of an index entry that says that all members were seen to refuse the serial. */
    private static final String REFUSED = "refused";

    /** The field that says that a rotation has removed its CA from all members. */
    private static final String DISTRUSTED = "distrusted";

    /** Serials in lower-case hexadecimal. */
    public Set<String> serials() {
        return latest().keySet();
    }

    /** The names, by serial, of the revoked certificates that the members have not been seen to refuse. */
    public Map<String, String> pending() {
        Map<String, String> pending = new LinkedHashMap<>();
        latest().forEach((serial, entry) -> {
            if (entry.get(REFUSED).isEmpty()) {
                pending.put(serial, entry.get("name"));
            }
        });
        return pending;
    }

    /**
     * The names, by serial, of the revoked certificates that may still work. One that has expired does not, and neither does one
     * from before a finished rotation of the CA.
     *
     * @param read whether the members still read a list, so that an earlier test counts
     */
    public Map<String, String> open(boolean read) {
        Map<String, String> open = new LinkedHashMap<>();
        latest().forEach((serial, entry) -> {
            if (entry.get(DISTRUSTED).isEmpty() && (!read || entry.get(REFUSED).isEmpty())) {
                open.put(serial, entry.get("name"));
            }
        });
        store.entries().stream()
                .filter(entry -> !entry.get("until").isEmpty()
                        && Instant.parse(entry.get("until")).isBefore(now()))
                .forEach(entry -> open.remove(entry.get("serial")));
        return open;
    }

    /** Records that no member trusts an earlier CA any more, which ends all certificates from before the present one. */
    void confirmByRotation() {
        String present = store.authorityCertificate().serialText();
        Set<String> earlier = store.entries().stream()
                .takeWhile(entry -> !entry.get("serial").equals(present))
                .map(entry -> entry.get("serial"))
                .collect(Collectors.toSet());
        mark(DISTRUSTED, earlier::contains);
    }

    private Map<String, IndexEntry> latest() {
        Map<String, IndexEntry> latest = new LinkedHashMap<>();
        store.entries().stream()
                .filter(entry -> entry.is(IndexEntry.Event.REVOKED))
                .forEach(entry -> latest.put(entry.get("serial"), entry));
        return latest;
    }

    /** The serials of all certificates called {@code name} that have not expired, the latest first. A renewal ends none of them. */
    public List<String> unexpired(String name) {
        return store.entries().reversed().stream()
                .filter(entry -> entry.get("name").equals(name)
                        && !entry.is(IndexEntry.Event.AUTHORITY)
                        && !entry.get("until").isEmpty()
                        && Instant.parse(entry.get("until")).isAfter(now()))
                .map(entry -> entry.get("serial"))
                .distinct()
                .toList();
    }

    /** Records revocations for the next list, which needs no key. {@code names} are those of the certificates, by serial. */
    public void record(Map<String, String> names, RevocationReason reason) {
        List<IndexEntry> added = unrecorded(names, reason);
        if (!added.isEmpty()) {
            store.directoryPath().write(added, _ -> {});
        }
    }

    private List<IndexEntry> unrecorded(Map<String, String> names, RevocationReason reason) {
        Set<String> known = serials();
        return names.entrySet().stream()
                .filter(each -> !known.contains(each.getKey()))
                .map(each -> entry(each.getValue(), each.getKey(), now(), reason))
                .toList();
    }

    private static IndexEntry entry(String name, String serial, Instant time, RevocationReason reason) {
        return IndexEntry.of(time, IndexEntry.Event.REVOKED, name)
                .with("serial", serial)
                .with("reason", reason.word());
    }

    /** Records that all members refuse {@code serials}. */
    public void confirm(Collection<String> serials) {
        mark(REFUSED, serials::contains);
    }

    private void mark(String field, Predicate<String> serials) {
        List<IndexEntry> added = latest().values().stream()
                .filter(entry ->
                        serials.test(entry.get("serial")) && entry.get(field).isEmpty())
                .map(entry -> entry.with(field, now().toString()))
                .toList();
        if (!added.isEmpty()) {
            store.directoryPath().write(added, _ -> {});
        }
    }

    /**
     * Writes the list, and returns it.
     *
     * @param others the entries of lists that it will replace; those of this store's certificates count as revoked from now on
     */
    public byte[] write(CertificateAuthority authority, Collection<RevocationList.Entry> others, Duration validity) {
        Map<String, RevocationList.Entry> all = listed(others);
        byte[] list = signed(authority, all.values(), validity);
        store.directoryPath().write(learned(all), transaction -> transaction.putPublic(LIST, list));
        return list;
    }

    private List<IndexEntry> learned(Map<String, RevocationList.Entry> listed) {
        Set<String> known = new HashSet<>(serials());
        List<IndexEntry> learned = new ArrayList<>();
        for (IndexEntry issued : store.entries()) {
            RevocationList.Entry found = listed.get(issued.get("serial"));
            if (found != null && !issued.get("profile").isEmpty() && known.add(found.serialText())) {
                learned.add(entry(issued.get("name"), found.serialText(), now(), found.reason()));
            }
        }
        return learned;
    }

    /** What the next list has, by serial. */
    public Map<String, RevocationList.Entry> listed(Collection<RevocationList.Entry> others) {
        Map<String, RevocationList.Entry> all = new LinkedHashMap<>();
        stored().flatMap(RevocationList::parse).orElse(List.of()).forEach(entry -> all.put(entry.serialText(), entry));
        latest().forEach((serial, entry) -> all.putIfAbsent(serial, revoked(entry)));
        others.forEach(entry -> all.putIfAbsent(entry.serialText(), entry));
        return all;
    }

    /**
     * A list for a host, with the entries of {@code others} and all revocations that this store knows. Changes nothing and needs no
     * passphrase: if the CA's key cannot be read, the list is signed with a key that is thrown away.
     */
    public byte[] current(Collection<RevocationList.Entry> others) {
        Map<String, RevocationList.Entry> all = listed(others);
        return stored().filter(list ->
                        !isPem() && RevocationList.parse(list).map(List::size).equals(Optional.of(all.size())))
                .orElseGet(() -> signed(signerAtHand(), all.values(), LIST_VALIDITY));
    }

    private CertificateAuthority signerAtHand() {
        if (store.hasAuthority() && store.signsHere() && !PemFiles.isEncryptedKey(store.authorityKeyFile())) {
            return store.authority(PkiStore.NO_PASSPHRASE);
        }
        Clock clock = store.directoryPath().clock();
        KeyedCertificate made =
                CertificateAuthority.create(AuthorityRequest.of(Subject.ofCommonName("etcd revocation list")), clock);
        return new CertificateAuthority(made.certificate(), made.keyPair().getPrivate(), clock);
    }

    private byte[] signed(CertificateAuthority authority, Collection<RevocationList.Entry> entries, Duration validity) {
        return new RevocationList(List.copyOf(entries), now(), Validity.from(now(), validity.plus(Validity.BACKDATE)))
                .signed(authority);
    }

    /** Whether the list is in PEM, as earlier releases wrote it. */
    public boolean isPem() {
        return stored().filter(RevocationList::isPem).isPresent();
    }

    public Path file() {
        return store.directoryPath().file(LIST);
    }

    private Optional<byte[]> stored() {
        try {
            return Files.isRegularFile(file()) ? Optional.of(Files.readAllBytes(file())) : Optional.empty();
        } catch (IOException e) {
            throw DirectoryFailures.of("read", file(), e);
        }
    }

    private Instant now() {
        return store.directoryPath().clock().instant();
    }

    private static RevocationList.Entry revoked(IndexEntry entry) {
        return new RevocationList.Entry(
                new BigInteger(entry.get("serial"), 16),
                Instant.parse(entry.get("time")),
                RevocationReason.valueOf(
                        entry.get("reason").toUpperCase(Locale.ROOT).replace('-', '_')));
    }
}
