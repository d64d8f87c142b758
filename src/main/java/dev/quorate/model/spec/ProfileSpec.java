package dev.quorate.model.spec;

import java.nio.file.Path;
import java.util.List;

/**
 * A file that sets {@code ETCDCTL_*} in the login shells of a host, for users who may read the key it refers to.
 *
 * @param client the certificate it refers to: a client certificate, which is then copied to the hosts, or {@link #MEMBER}
 * @param users users on the hosts who may read the key, besides root
 * @param group the group that these users are added to and that may read the key
 */
public record ProfileSpec(Path file, String client, List<String> users, String group) {

    /** The member's own certificate, whose key only the service's user can read. */
    public static final String MEMBER = "member";

    public static final Path DEFAULT_FILE = Path.of("/etc/profile.d/etcdctl.sh");

    public static final String DEFAULT_GROUP = "etcdctl";

    public ProfileSpec {
        users = List.copyOf(users);
    }
}
