package dev.quorate.format.datadir;

/**
 * Who has sent the request at {@code index} of a log.
 *
 * @param user empty without a login. The name in a client certificate is logged even if authentication is disabled
 * @param accessRevision the revision of the users and roles that its token was for
 */
public record LoggedSender(long index, String user, long accessRevision) {}
