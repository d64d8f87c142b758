package dev.quorate.model.pki;

import dev.quorate.adapter.x509.IssuedCertificate;

/**
 * A certificate on a host.
 *
 * @param where host and file, such as {@code etcd1:/etc/etcd/pki/server.crt}
 */
public record Installation(IssuedCertificate certificate, String where) {}
