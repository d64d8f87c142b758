package dev.quorate.feature.admin.pki;

import dev.quorate.testing.OpenSsl;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Damages certificates, keys and requests of other programs, of every kind of key, and reads them by every command that does. */
public final class GivenCertificateFileFuzzer implements Fuzzer {

    /** What openssl takes for a key, and how the key is written then. */
    private static final Map<String, String> KEYS = Map.of(
            "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:1024", "",
            "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048", "rsa -traditional",
            "ecparam -genkey -noout -name prime256v1", "",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:secp384r1", "",
            "genpkey -algorithm ed25519", "",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:prime256v1", "pkcs8 -topk8 -v2 aes-256-cbc -iter 1",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:secp521r1", "pkcs8 -topk8 -scrypt -scrypt_N 2",
            "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2049", "rsa -traditional -aes128");

    private static final List<String> LINES = List.of(
            "pki show %1$s.crt",
            "pki verify %1$s.crt %1$s.key %1$s.crt --passphrase-env CA_PASSPHRASE",
            "pki import %1$s.crt %1$s.key --passphrase-env CA_PASSPHRASE",
            "pki import %1$s.crt",
            "pki issue a --profile client --from %1$s.csr");

    private final List<Map<String, byte[]>> kinds = new ArrayList<>();

    @Override
    public String name() {
        return "certificate-files";
    }

    @Override
    public int briefRounds() {
        return 60;
    }

    @Override
    public void prepare(Path directory) throws Exception {
        for (String each : KEYS.keySet().stream().sorted().toList()) {
            Path key = directory.resolve("key");
            Path sealed = directory.resolve("sealed");
            openssl(each + " -out " + key);
            openssl("req -x509 -key " + key + " -out " + directory
                    + "/crt -subj /O=etcd/CN=a -addext subjectAltName=DNS:a,IP:::1"
                    + " -addext extendedKeyUsage=serverAuth,clientAuth -addext crlDistributionPoints=URI:http://a/b");
            openssl("req -new -key " + key + " -out " + directory
                    + "/csr -subj /CN=a -addext subjectAltName=DNS:a,email:a@b");
            if (!KEYS.get(each).isEmpty()) {
                openssl(KEYS.get(each) + " -in " + key + " -out " + sealed + " -passout pass:correct\u0000horse");
                Files.move(sealed, key, StandardCopyOption.REPLACE_EXISTING);
            }
            kinds.add(Map.of(
                    "crt", Files.readAllBytes(directory.resolve("crt")),
                    "csr", Files.readAllBytes(directory.resolve("csr")),
                    "key", Files.readAllBytes(key)));
        }
    }

    private static void openssl(String words) {
        OpenSsl.output(Arrays.stream(words.split(" "))
                .map(word -> word.replace('\u0000', ' '))
                .toArray());
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        Map<String, byte[]> kind = kinds.get(round.random().nextInt(kinds.size()));
        String line = LINES.get(round.random().nextInt(LINES.size())).formatted(round.directory() + "/a");
        var tried = new StringBuilder(line);
        var mutations = new Mutations(round.random());
        for (String ending : Stream.of("crt", "csr", "key").toList()) {
            byte[] content = round.random().nextBoolean() ? kind.get(ending) : mutations.ofPemOrText(kind.get(ending));
            Files.write(round.directory().resolve("a." + ending), content);
            tried.append('\n').append(new String(content, StandardCharsets.ISO_8859_1));
        }
        round.input(tried.toString());

        var console = new PkiConsole(round.directory(), Clock.systemUTC());
        if (line.startsWith("pki issue")) {
            PkiLines.require(console, "pki init");
        }
        PkiLines.run(round, console, line);
    }
}
