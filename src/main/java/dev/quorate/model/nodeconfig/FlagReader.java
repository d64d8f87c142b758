package dev.quorate.model.nodeconfig;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads a command line as Go's {@code flag} package does: one dash or two, the value after {@code =} or in the next word. */
record FlagReader(EtcdOptions known) {

    /** @param words the arguments after {@code etcd} */
    FoundSettings read(List<String> words) {
        SettingsCollector collector = new SettingsCollector();
        Iterator<String> rest = words.iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            if (!word.startsWith("-") || word.equals("-")) {
                collector.refusal("etcd will not start because \"" + word + "\" is not a flag");
                break;
            }
            take(word.replaceFirst("^--?", ""), rest, collector);
        }
        return collector.found(ConfigurationForm.FLAGS);
    }

    private void take(String flag, Iterator<String> rest, SettingsCollector collector) {
        int equals = flag.indexOf('=');
        String name = equals < 0 ? flag : flag.substring(0, equals);
        Optional<Setting> setting = Setting.ofFlag(name).filter(known::takes);
        known.missingFlag(name).ifPresent(collector::refusal);
        if (equals >= 0) {
            collector.put(setting, name, flag.substring(equals + 1));
        } else if (isBoolean(name) || !rest.hasNext()) {
            collector.put(setting, name, "true");
        } else {
            collector.put(setting, name, rest.next());
        }
    }

    private static boolean isBoolean(String name) {
        return EtcdOptions.isCommand(name)
                || Setting.ofFlag(name)
                        .filter(setting -> setting.kind() == Setting.Kind.BOOLEAN)
                        .isPresent();
    }
}
