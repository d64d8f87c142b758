package dev.quorate.testing.etcd;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ids that etcd gives the first members of a cluster: eight bytes of a hash of peer URL and cluster token. */
public final class MemberIds {

    private static final int DIGITS = 16;

    private MemberIds() {}

    /** A token with which the ids of {@code servers} ascend, none of them beginning with a zero. */
    static String tokenForOrder(List<EtcdServer> servers) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "token" + i)
                .filter(token -> ascend(servers, token))
                .findFirst()
                .orElseThrow();
    }

    /** The ids of the members in the order of {@code peerUrls}, followed by that of their cluster, all in hexadecimal. */
    public static List<String> withClusterId(List<String> peerUrls, String token) {
        List<BigInteger> ids = memberIds(peerUrls, token);
        return Stream.concat(
                        ids.stream(), Stream.of(clusterId(ids.stream().sorted().toList())))
                .map(id -> id.toString(16))
                .toList();
    }

    private static List<BigInteger> memberIds(List<String> peerUrls, String token) {
        return peerUrls.stream()
                .map(url -> unsigned(hash((url + token).getBytes(StandardCharsets.UTF_8))))
                .toList();
    }

    private static boolean ascend(List<EtcdServer> servers, String token) {
        List<BigInteger> ids =
                memberIds(servers.stream().map(EtcdServer::peerUrl).toList(), token);
        boolean whole = ids.stream().allMatch(id -> id.toString(16).length() == DIGITS);
        return whole
                && ids.stream().sorted().toList().equals(ids)
                && clusterId(ids).toString(16).length() == DIGITS;
    }

    private static BigInteger clusterId(List<BigInteger> ids) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * ids.size());
        ids.forEach(id -> bytes.putLong(id.longValue()));
        return unsigned(hash(bytes.array()));
    }

    private static BigInteger unsigned(byte[] hash) {
        return new BigInteger(1, hash, 0, Long.BYTES);
    }

    private static byte[] hash(byte[] content) {
        try {
            return MessageDigest.getInstance("SHA-1").digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
