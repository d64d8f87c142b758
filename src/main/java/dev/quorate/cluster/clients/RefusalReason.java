package dev.quorate.cluster.clients;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why a member has refused a client, according to etcd's log. */
public enum RefusalReason {
    UNKNOWN_AUTHORITY(
            "signed by unknown authority",
            "its certificate is from a CA that the member does not trust",
            "give the client a certificate from the present CA, with pki export"),
    EXPIRED(
            "has expired or is not yet valid",
            "its certificate has expired, or is not valid yet",
            "renew the certificate with pki renew, and give it to the client"),
    REVOKED("revoked", "its certificate was revoked", "give the client a new certificate, with pki issue"),
    NO_CERTIFICATE(
            "didn't provide a certificate",
            "it sent no certificate, or has none from a CA that the member trusts",
            "give the client a certificate from the present CA, with pki export"),
    DISTRUST(
            "remote error: tls: (bad certificate|unknown certificate|expired certificate|unsupported certificate)",
            "it does not accept the member's certificate",
            "give the client the present CA file, and check the name that it connects to"),
    /** With TLS 1.3, OpenSSL rejects a certificate in a way that etcd cannot decrypt. Java closes an unused connection like that too. */
    ABANDONED(
            "bad record MAC",
            "it broke off the handshake, perhaps because it does not accept the member's certificate",
            "read the client's log; if it does not trust the member, give it the present CA file"),
    NO_TLS(
            "first record does not look like a TLS handshake",
            "it does not use TLS",
            "change the client's endpoints to https"),
    PROTOCOL(
            "unsupported versions|no cipher suite|protocol version",
            "it shares no TLS version or cipher suite with the member",
            "update the client, or allow its TLS version and cipher suites in the cluster file"),
    OTHER_TLS("tls: |x509: ", "the TLS handshake failed", "read the reason in the member's log"),
    LOGIN("(?!)", "the user name or the password is wrong", "correct the client's user name and password");

    private final Pattern error;
    private final String text;
    private final String remedy;

    RefusalReason(String error, String text, String remedy) {
        this.error = Pattern.compile(error);
        this.text = text;
        this.remedy = remedy;
    }

    /** Empty if the client only went away, as a port scan or the check of a load balancer does. */
    static Optional<RefusalReason> ofHandshake(String line) {
        return Stream.of(values())
                .filter(reason -> reason.error.matcher(line).find())
                .findFirst();
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String text() {
        return text;
    }

    public String remedy() {
        return remedy;
    }

    /** Whether Quorate causes it when it reads the certificate of a member, finds out whether a port has TLS, or polls a member that starts. */
    boolean followsFromProbes() {
        return this == NO_CERTIFICATE || this == NO_TLS || this == ABANDONED;
    }
}
