package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.feature.admin.pki.PropertiesView.Property;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.util.Collection;
import java.util.List;

/** The output of commands on the authority. */
final class AuthorityViews {

    private AuthorityViews() {}

    static PropertiesView of(PkiStore store, Certificate certificate) {
        return PropertiesView.of(
                new Property("certificate", store.authorityFile().toString()),
                new Property("key", store.signsHere() ? store.authorityKeyFile().toString() : "elsewhere"),
                new Property("subject", certificate.subject().toString()),
                new Property("key type", certificate.keyText()),
                new Property("serial", certificate.serialText()),
                new Property("valid until", certificate.validity().notAfter().toString()),
                new Property("fingerprint", certificate.fingerprint()));
    }

    static PropertiesView revoked(String name, List<String> serials, PkiStore store) {
        return PropertiesView.of(
                new Property("revoked", name),
                new Property("serial", serials.getFirst()),
                new Property("earlier serials", serials.stream().skip(1).toList()),
                new Property("list", new StoreRevocations(store).file().toString()));
    }

    static PropertiesView list(PkiStore store, Collection<String> serials) {
        return PropertiesView.of(
                new Property(
                        "list", store.directory().resolve(StoreRevocations.LIST).toString()),
                new Property("revoked", serials.stream().sorted().toList()));
    }
}
