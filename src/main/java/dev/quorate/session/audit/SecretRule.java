package dev.quorate.session.audit;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Which values in a command are secret and must not be stored.
 *
 * @param words parts of a key, in lower case, that mark its value as a secret
 * @param everyValue whether all values are secret, whatever their key
 */
public record SecretRule(List<String> words, boolean everyValue) {

    public static final String COMMON_WORDS =
            "secret,token,password,passwd,passphrase,credential,private-key,private_key,api-key,api_key,apikey";

    public static final SecretRule DEFAULT = of(COMMON_WORDS, false);

    public SecretRule {
        words = List.copyOf(words);
    }

    /** @param words separated by commas */
    public static SecretRule of(String words, boolean everyValue) {
        return new SecretRule(
                Stream.of(words.split(","))
                        .map(word -> word.strip().toLowerCase(Locale.ROOT))
                        .filter(word -> !word.isEmpty())
                        .toList(),
                everyValue);
    }

    /** Whether the value of {@code key} must not be stored. */
    public boolean hides(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return everyValue || words.stream().anyMatch(name::contains);
    }
}
