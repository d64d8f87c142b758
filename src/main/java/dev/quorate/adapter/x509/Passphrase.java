package dev.quorate.adapter.x509;

import dev.quorate.base.failure.OperatorException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A passphrase. It never appears in {@code toString}; {@link #close} overwrites it. */
public final class Passphrase implements AutoCloseable {

    private final char[] characters;
    private final char[] earlier;
    private final @Nullable OperatorException unreadable;

    private Passphrase(char[] characters) {
        this(characters, new char[0], null);
    }

    private Passphrase(char[] characters, char[] earlier, @Nullable OperatorException unreadable) {
        this.characters = characters;
        this.earlier = earlier;
        this.unreadable = unreadable;
    }

    /** A passphrase that also opens keys which were encrypted with {@code earlier}. If {@code read} fails, it opens only those. */
    public static Passphrase orEarlier(Supplier<char[]> read, char[] earlier) {
        try {
            return new Passphrase(read.get(), earlier, null);
        } catch (OperatorException e) {
            return new Passphrase(new char[0], earlier, e);
        }
    }

    Optional<Passphrase> earlier() {
        return earlier.length == 0 || Arrays.equals(earlier, characters) ? Optional.empty() : Optional.of(of(earlier));
    }

    /** Copies {@code characters}; the caller may overwrite them. */
    public static Passphrase of(char[] characters) {
        return new Passphrase(characters.clone());
    }

    public boolean isEmpty() {
        return characters().length == 0;
    }

    /** The characters themselves, not a copy. */
    public char[] characters() {
        if (unreadable != null) {
            throw unreadable;
        }
        return characters;
    }

    boolean isAscii() {
        return CharBuffer.wrap(characters()).chars().allMatch(character -> character <= 0x7f);
    }

    /**
     * Each of its UTF-8 bytes as one character. Older encryption schemes support single-byte characters only, and openssl
     * passes them the bytes that the terminal sends.
     */
    Passphrase asBytes() {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(CharBuffer.wrap(characters));
        char[] wide = new char[bytes.remaining()];
        for (int index = 0; index < wide.length; index++) {
            wide[index] = (char) (bytes.get(index) & 0xff);
            bytes.put(index, (byte) 0);
        }
        return new Passphrase(wide);
    }

    public Passphrase copy() {
        return new Passphrase(characters.clone(), earlier.clone(), unreadable);
    }

    @Override
    public void close() {
        Arrays.fill(characters, '\0');
        Arrays.fill(earlier, '\0');
    }

    @Override
    public String toString() {
        return "Passphrase[]";
    }
}
