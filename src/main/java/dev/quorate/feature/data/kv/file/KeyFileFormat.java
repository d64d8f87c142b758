package dev.quorate.feature.data.kv.file;

import java.util.Locale;
import java.util.Optional;

/** The syntax of a key file. */
enum KeyFileFormat {
    JSON,
    YAML;

    /** A binary key is written as this prefix and its Base64 form. So is a key that begins with this prefix. */
    static final String BINARY_KEY = "base64:";

    /** A binary value is written as an object with this field. */
    static final String BINARY_VALUE = "base64";

    /** The value of a key with a lease is an object with this field, and with {@link #TEXT_VALUE} or {@link #BINARY_VALUE}. */
    static final String LEASE = "lease";

    static final String TEXT_VALUE = "value";

    /** Empty if the extension of {@code file} does not indicate a format. */
    static Optional<KeyFileFormat> ofName(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        if (name.endsWith(".json")) {
            return Optional.of(JSON);
        }
        return name.endsWith(".yaml") || name.endsWith(".yml") ? Optional.of(YAML) : Optional.empty();
    }
}
