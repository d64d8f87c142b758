package dev.quorate.model.spec.file;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.Distribution;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.adapter.x509.SignatureDigest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.adapter.x509.Usages;
import dev.quorate.model.spec.CertificatesSpec.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the settings of a certificate role. */
final class RoleTexts {

    private RoleTexts() {}

    /** The settings of {@code role} that differ from the default of {@code profile}. */
    static Map<String, String> special(CertificateProfile profile, Role role) {
        Map<String, String> texts = all(role);
        Map<String, String> standard = all(Role.of(profile));
        texts.entrySet().removeIf(entry -> entry.getValue().equals(standard.get(entry.getKey())));
        return texts;
    }

    private static Map<String, String> all(Role role) {
        CertificateTemplate template = role.template();
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("key", template.keyType().word());
        texts.put("encoding", template.keyEncoding().word());
        texts.put("validity", Lines.period(template.validity()));
        texts.put("subject", YamlWriter.of(subject(template.subject())));
        texts.put("file", YamlWriter.of(template.certificateFile()));
        texts.put("key-file", YamlWriter.of(template.keyFile()));
        texts.put("node-file", YamlWriter.of(role.nodeCertificate()));
        texts.put("node-key-file", YamlWriter.of(role.nodeKey()));
        template.special().usages().ifPresent(usages -> putUsages(texts, usages));
        template.special().digest().map(SignatureDigest::word).ifPresent(digest -> texts.put("digest", digest));
        putDistribution(texts, template.special().distribution());
        return texts;
    }

    private static void putUsages(Map<String, String> texts, Usages usages) {
        texts.put(
                "key-usages",
                YamlWriter.of(usages.key().stream().map(KeyUsage::word).toList()));
        texts.put(
                "extended-key-usages",
                YamlWriter.of(
                        usages.extended().stream().map(ExtendedKeyUsage::word).toList()));
    }

    private static void putDistribution(Map<String, String> texts, Distribution distribution) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        lists.put("crl-urls", distribution.revocationLists());
        lists.put("issuer-urls", distribution.issuers());
        lists.put("ocsp-urls", distribution.responders());
        lists.forEach((key, urls) -> {
            if (!urls.isEmpty()) {
                texts.put(key, YamlWriter.of(urls));
            }
        });
    }

    /** The subject in the format of openssl's {@code -subj}. */
    static String subject(Subject subject) {
        return subject.attributes().stream()
                .map(attribute -> "/" + attribute.type() + "=" + escaped(attribute.value()))
                .collect(Collectors.joining());
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("/", "\\/");
    }
}
