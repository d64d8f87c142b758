package dev.quorate.model.spec.source;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** What the heading of a column says about its cells. Case, blanks and punctuation do not count. */
enum TableHeading {
    NAME("(member|node|server|instance|vm|machine|etcd)?name|member|node|server|instance|vm|machine"),
    PRIVATE(qualified("private|priv|internal|intern|cluster|peer|lan|vpc|etcd")),
    PUBLIC(qualified("public|pub|external|extern|wan|floating|elastic") + "|public|external"),
    ADDRESS("(node|member|server|host)?(ip|ipv4|ipv6|(ip|ipv4|ipv6)?(addr|address|adresse))"),
    SSH_HOST("ssh|(ssh|ansible)(host|hostname|ip|address)|(management|mgmt)(ip|address)"),
    /** The name of the member, or if another column has that, a way to reach it. */
    HOST("host|hostname|fqdn|dns|dnsname"),
    ZONE("zone|az|availabilityzone|failuredomain|rack"),
    /** Less exact than a zone. */
    SITE("datacenter|datacentre|dc|site|location|region"),
    SSH_USER("(ssh|ansible)user"),
    SSH_PORT("(ssh|ansible)port"),
    OTHER("(?!)");

    private final Pattern words;

    TableHeading(String words) {
        this.words = Pattern.compile(words);
    }

    private static String qualified(String kinds) {
        String address = "(ip|ipv4|ipv6|net|(ip|ipv4|ipv6)?(addr|address|adresse))";
        return "(" + kinds + ")" + address + "|" + address + "(" + kinds + ")";
    }

    static TableHeading of(String heading) {
        String letters = heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
        if (letters.equals("private") || letters.equals("internal")) {
            return PRIVATE;
        }
        return Arrays.stream(values())
                .filter(kind -> kind.words.matcher(letters).matches())
                .findFirst()
                .orElse(OTHER);
    }
}
