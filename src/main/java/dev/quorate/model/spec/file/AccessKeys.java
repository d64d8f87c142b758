package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;

import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.nio.file.Path;
import java.util.List;

/** The sections {@code firewall} and {@code profile}, which say who can use etcd. */
final class AccessKeys {

    private static final FileKey<FirewallSpec, FirewallSpec.Kind> KIND = applied(
                    "kind", WordFormat.choice(FirewallSpec.Kind.class), FirewallSpec::kind)
            .remark("none, ufw, firewalld");
    private static final FileKey<FirewallSpec, List<String>> CLIENTS = applied(
                    "clients", Words.TEXT.list(), FirewallSpec::clients)
            .example("[10.0.0.0/8]")
            .remark("who may reach the client port");
    private static final FileKey<FirewallSpec, List<String>> PEERS =
            applied("peers", Words.TEXT.list(), FirewallSpec::peers).remark("who else may reach the peer port");
    private static final FileKey<FirewallSpec, List<String>> METRICS =
            applied("metrics", Words.TEXT.list(), FirewallSpec::metrics).remark("who may reach the metrics port");

    static final SectionKeys<FirewallSpec> OF_FIREWALL = new SectionKeys<>(
            values -> new FirewallSpec(values.get(KIND), values.get(CLIENTS), values.get(PEERS), values.get(METRICS)),
            List.of(KIND, CLIENTS, PEERS, METRICS));

    static final ProfileSpec PROFILE =
            new ProfileSpec(ProfileSpec.DEFAULT_FILE, ProfileSpec.MEMBER, List.of(), ProfileSpec.DEFAULT_GROUP);

    private static final FileKey<ProfileSpec, Path> FILE =
            applied("file", Words.ABSOLUTE_PATH, ProfileSpec::file).always();
    private static final FileKey<ProfileSpec, String> CLIENT = applied("client", Words.TEXT, ProfileSpec::client)
            .always()
            .remark("member, or one of certificates.clients");
    private static final FileKey<ProfileSpec, List<String>> USERS = applied(
                    "users", Words.ACCOUNT.list(), ProfileSpec::users)
            .example("[ops]")
            .remark("users who can read the client key, in addition to root");
    private static final FileKey<ProfileSpec, String> GROUP =
            applied("group", Words.ACCOUNT, ProfileSpec::group).remark("the group that these users are added to");

    static final SectionKeys<ProfileSpec> OF_PROFILE = new SectionKeys<>(
            values -> new ProfileSpec(values.get(FILE), values.get(CLIENT), values.get(USERS), values.get(GROUP)),
            List.of(FILE, CLIENT, USERS, GROUP));

    private AccessKeys() {}
}
