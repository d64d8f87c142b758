package dev.quorate.testing.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Damages what is whole, as disks, copies and attackers do. */
public final class Mutations {

    private static final Pattern PEM = Pattern.compile("(-----BEGIN [^-]+-----\n)([A-Za-z0-9+/=\n]+)(-----END)");
    private static final int MAX_COUNT = 4;

    private final Random random;

    public Mutations(Random random) {
        this.random = random;
    }

    /** With one to four bits, bytes or stretches changed, lost, doubled or moved. */
    public byte[] of(byte[] whole) {
        byte[] damaged = whole;
        for (int count = 1 + random.nextInt(MAX_COUNT); count > 0; count--) {
            damaged = once(damaged);
        }
        return damaged;
    }

    /** As {@link #of}; half of the times what a PEM block encodes is damaged, and the text around it stays whole. */
    public byte[] ofPemOrText(byte[] whole) {
        String text = new String(whole, StandardCharsets.ISO_8859_1);
        Matcher block = PEM.matcher(text);
        if (random.nextBoolean() || !block.find()) {
            return of(whole);
        }
        byte[] inner = of(Base64.getMimeDecoder().decode(block.group(2)));
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(inner) + "\n";
        return (text.substring(0, block.end(1)) + body + text.substring(block.start(3)))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private byte[] once(byte[] bytes) {
        if (bytes.length == 0) {
            return new byte[] {(byte) random.nextInt()};
        }
        byte[] copy = bytes.clone();
        int at = random.nextInt(copy.length);
        int length = Math.min(1 + random.nextInt(32), copy.length - at);
        switch (random.nextInt(8)) {
            case 0 -> copy[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> copy[at] = (byte) random.nextInt();
            case 2 -> copy[at] = new byte[] {0, -1, 0x7f, (byte) 0x80, '\n', '"', 0x1b, '-'}[random.nextInt(8)];
            case 3 -> {
                return Arrays.copyOf(copy, at);
            }
            case 4 -> {
                return joined(copy, at, new byte[0], at + length);
            }
            case 5 -> {
                return joined(copy, at, Arrays.copyOfRange(copy, at, at + length), at);
            }
            case 6 -> System.arraycopy(copy, random.nextInt(copy.length - length + 1), copy, at, length);
            default -> {
                byte[] noise = new byte[length];
                random.nextBytes(noise);
                System.arraycopy(noise, 0, copy, at, length);
            }
        }
        return copy;
    }

    /** {@code bytes} up to {@code end}, then {@code middle}, then those from {@code start}. */
    private static byte[] joined(byte[] bytes, int end, byte[] middle, int start) {
        byte[] all = Arrays.copyOf(bytes, end + middle.length + bytes.length - start);
        System.arraycopy(middle, 0, all, end, middle.length);
        System.arraycopy(bytes, start, all, end + middle.length, bytes.length - start);
        return all;
    }
}
