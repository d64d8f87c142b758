package dev.quorate.model.spec;

import java.util.Locale;

/** How the client port or the peer port of members is secured. */
public enum TlsMode {
    /** Both sides present a certificate of the cluster's CA. */
    MUTUAL,
    /** Only the side that listens presents a certificate. */
    SERVER_ONLY,
    /** etcd's {@code --auto-tls}: self-signed certificates that nobody verifies. */
    AUTO,
    /** Plain HTTP. */
    NONE;

    /** As it is written in a cluster file. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The scheme of the port's URLs. */
    public String scheme() {
        return this == NONE ? "http" : "https";
    }

    /** Whether a member needs a certificate and a key for the port. */
    public boolean needsCertificate() {
        return this == MUTUAL || this == SERVER_ONLY;
    }
}
