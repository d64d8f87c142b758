package dev.quorate.testing.hosts;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.util.List;
import java.util.Locale;

/** The ways in which tests run etcd as a StatefulSet. The charts are in {@code scripts/dev/charts}. */
public enum Chart {
    GUIDE,
    GUIDE_TLS,
    BITNAMI_10,
    BITNAMI_12;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Chart of(String id) {
        return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** These enable authentication, and keep their data one level below the top of the volume. */
    public boolean isBitnami() {
        return this == BITNAMI_10 || this == BITNAMI_12;
    }

    public String etcdVersion() {
        return this == BITNAMI_10 ? "3.5.16" : EtcdBinaries.V3_6;
    }

    /** Helm's arguments. A property such as {@code -Dchart.bitnami-12=DIRECTORY,--values=FILE} replaces our chart by another. */
    List<String> arguments() {
        String ours = switch (this) {
            case GUIDE -> "guide";
            case GUIDE_TLS -> "guide,--set=tls=true";
            case BITNAMI_10 -> "bitnami,--set=chart=10";
            case BITNAMI_12 -> "bitnami,--set=chart=12";
        };
        return List.of(System.getProperty("chart." + id(), "scripts/dev/charts/" + ours)
                .split(","));
    }
}
