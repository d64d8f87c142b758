package dev.quorate.feature;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.kernel.command.TypedWords;
import java.util.List;

/** Asks a cluster for the names that complete a word. It runs in the background, and may fail. */
@FunctionalInterface
public interface NameQuery {

    /**
     * @param names one that ends with a slash is only the beginning of a word
     * @param all false if the search was cut short
     */
    record Names(List<String> names, boolean all) {}

    /** Names that do not begin with {@code typed} are ignored. */
    Names find(EtcdClient client, TypedWords before, String typed);
}
