package dev.quorate.model.spec.file;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest.Special;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.Distribution;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.adapter.x509.SignatureDigest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.adapter.x509.Usages;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.model.spec.CertificatesSpec.Role;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the settings of one certificate role. */
record RoleReader(Section section) {

    static final Function<String, Optional<Subject>> SUBJECT = Words.lenient(Subject::parse);
    static final String SUBJECT_REMEDY = "use the form /C=CA/O=etcd/CN={member}";
    static final Function<String, Optional<KeyType>> KEY = KeyType::named;
    static final String KEY_REMEDY = "use one of: " + KeyType.words();
    static final Function<String, Optional<Duration>> VALIDITY = DurationText::period;

    /** {@code base}, overridden by the settings in the section. */
    Role read(CertificateProfile profile, Role base) {
        CertificateTemplate template = template(profile, base.template());
        return new Role(
                template,
                section.value("node-file", Words::nodeFile, Words.NODE_FILE, base.nodeCertificate()),
                section.value("node-key-file", Words::nodeFile, Words.NODE_FILE, base.nodeKey()));
    }

    private CertificateTemplate template(CertificateProfile profile, CertificateTemplate base) {
        KeyType keyType = section.value("key", KEY, KEY_REMEDY, base.keyType());
        CertificateTemplate template = new CertificateTemplate(
                section.value("subject", SUBJECT, SUBJECT_REMEDY, base.subject()),
                keyType,
                encoding(keyType, base.keyEncoding()),
                section.value("validity", VALIDITY, Words.PERIOD, base.validity()),
                section.text("file", base.certificateFile()),
                section.text("key-file", base.keyFile()),
                special(profile, keyType, base.special()));
        checkFiles(template);
        return template;
    }

    private KeyEncoding encoding(KeyType keyType, KeyEncoding byDefault) {
        KeyEncoding encoding = section.choice("encoding", KeyEncoding.class).orElse(byDefault);
        if (section.has("encoding") && !encoding.fits(keyType)) {
            section.fault(
                    "encoding",
                    "the encoding " + encoding.word() + " does not support keys of type " + keyType,
                    "use pkcs1 for RSA keys, sec1 for EC keys, or pkcs8 for any key");
        }
        return encoding;
    }

    private void checkFiles(CertificateTemplate template) {
        try {
            new FileNames(plain(template.certificateFile()), plain(template.keyFile()));
        } catch (OperatorException refused) {
            String hint = refused.failure().hint();
            if (section.has("file") || section.has("key-file")) {
                String key = section.has("file") ? "file" : "key-file";
                section.fault(key, refused.failure().what(), hint == null ? "choose other names" : hint);
            }
        }
    }

    private static String plain(String template) {
        return template.replace("{name}", "n").replace("{member}", "m").replace("{role}", "r");
    }

    private Special special(CertificateProfile profile, KeyType keyType, Special base) {
        Distribution distribution = CertificatesReader.distribution(section);
        return new Special(
                usages(profile, keyType, base),
                distribution.equals(Distribution.NONE) ? base.distribution() : distribution,
                section.choice("digest", SignatureDigest.class).or(base::digest),
                Optional.empty());
    }

    private Optional<Usages> usages(CertificateProfile profile, KeyType keyType, Special base) {
        Set<KeyUsage> key = named("key-usages", KeyUsage.values(), KeyUsage::word);
        Set<ExtendedKeyUsage> extended =
                named("extended-key-usages", ExtendedKeyUsage.values(), ExtendedKeyUsage::word);
        if (key.isEmpty() && extended.isEmpty()) {
            return base.usages();
        }
        Usages defaults = base.usages().orElseGet(() -> profile.usages(keyType));
        return Optional.of(
                new Usages(key.isEmpty() ? defaults.key() : key, extended.isEmpty() ? defaults.extended() : extended));
    }

    private <T> Set<T> named(String key, T[] all, Function<T, String> word) {
        Set<T> found = new LinkedHashSet<>();
        for (String text : section.texts(key, List.of())) {
            Optional<T> named = Arrays.stream(all)
                    .filter(each -> word.apply(each).equalsIgnoreCase(text))
                    .findFirst();
            if (named.isEmpty()) {
                List<String> words = Arrays.stream(all).map(word).toList();
                section.fault(
                        key,
                        "\"" + text + "\" is not a valid value for " + section.path(key),
                        "use one of: " + String.join(", ", words));
            }
            named.ifPresent(found::add);
        }
        return found;
    }
}
