package dev.quorate.adapter.x509.foreign;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.KeyUsage;
import dev.quorate.adapter.x509.Usages;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * cfssl's {@code ca-config.json}: the validity and the usages of certificates for each profile.
 *
 * @param mistakes what cfssl would have ignored
 */
public record SigningPolicy(Map<String, Profile> profiles, List<String> mistakes) {

    /** @param expiry empty if neither the profile nor the default has one */
    public record Profile(Optional<Duration> expiry, Usages usages) {}

    public SigningPolicy {
        profiles = Map.copyOf(profiles);
        mistakes = List.copyOf(mistakes);
    }

    public static SigningPolicy read(Path file) {
        List<String> mistakes = new ArrayList<>();
        PlainValue signing =
                RequestFile.json(file, RequestFile.text(file), mistakes::add).get("signing");
        Optional<Duration> expiry = expiry(file, signing.get("default"));
        Map<String, Profile> profiles = new LinkedHashMap<>();
        signing.get("profiles").fields().forEach((name, profile) -> {
            if (profile.isMapping()) {
                profiles.put(name, profile(file, profile, expiry));
            }
        });
        if (profiles.isEmpty()) {
            throw RequestFile.refuse(
                    file,
                    "the file contains no profiles",
                    "the file must have a \"signing\" object that contains \"profiles\"");
        }
        return new SigningPolicy(profiles, mistakes);
    }

    private static Profile profile(Path file, PlainValue profile, Optional<Duration> byDefault) {
        EnumSet<KeyUsage> key = EnumSet.noneOf(KeyUsage.class);
        EnumSet<ExtendedKeyUsage> extended = EnumSet.noneOf(ExtendedKeyUsage.class);
        for (PlainValue usage : profile.get("usages").items()) {
            add(file, usage.toString(), key, extended);
        }
        return new Profile(expiry(file, profile).or(() -> byDefault), new Usages(key, extended));
    }

    private static Optional<Duration> expiry(Path file, PlainValue profile) {
        String text = profile.text("expiry");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<Duration> expiry = DurationText.period(text);
        if (expiry.isEmpty()) {
            throw RequestFile.refuse(
                    file,
                    "the expiry \"" + text + "\" is not a valid duration",
                    "write the expiry in hours, for example 43800h");
        }
        return expiry;
    }

    private static void add(Path file, String usage, EnumSet<KeyUsage> key, EnumSet<ExtendedKeyUsage> extended) {
        switch (usage.toLowerCase(Locale.ROOT)) {
            case "signing", "digital signature" -> key.add(KeyUsage.DIGITAL_SIGNATURE);
            case "content commitment" -> key.add(KeyUsage.NON_REPUDIATION);
            case "key encipherment" -> key.add(KeyUsage.KEY_ENCIPHERMENT);
            case "data encipherment" -> key.add(KeyUsage.DATA_ENCIPHERMENT);
            case "key agreement" -> key.add(KeyUsage.KEY_AGREEMENT);
            case "cert sign" -> key.add(KeyUsage.KEY_CERT_SIGN);
            case "crl sign" -> key.add(KeyUsage.CRL_SIGN);
            case "any" -> extended.add(ExtendedKeyUsage.ANY);
            case "server auth" -> extended.add(ExtendedKeyUsage.SERVER_AUTH);
            case "client auth" -> extended.add(ExtendedKeyUsage.CLIENT_AUTH);
            case "code signing" -> extended.add(ExtendedKeyUsage.CODE_SIGNING);
            case "email protection", "s/mime" -> extended.add(ExtendedKeyUsage.EMAIL_PROTECTION);
            case "timestamping" -> extended.add(ExtendedKeyUsage.TIME_STAMPING);
            case "ocsp signing" -> extended.add(ExtendedKeyUsage.OCSP_SIGNING);
            default ->
                throw RequestFile.refuse(
                        file,
                        "unknown usage \"" + usage + "\"",
                        "use a cfssl usage such as \"signing\" or \"server auth\"");
        }
    }

    /** @throws OperatorException if there is no such profile; cfssl would silently use the default one */
    public Profile require(String name) {
        Profile profile = profiles.get(name);
        if (profile == null) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the signing policy has no profile \"" + name + "\"",
                    "the available profiles are "
                            + String.join(
                                    ", ", profiles.keySet().stream().sorted().toList()));
        }
        return profile;
    }
}
