package dev.quorate.adapter.x509.foreign;

import dev.quorate.kernel.output.Visible;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.TextMutations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Damaged request files of openssl and cfssl are read or refused. */
public final class OpenSslFileFuzzer implements Fuzzer {

    private static final List<String> WHOLE = List.of(
            """
            SAN = "IP:127.0.0.1"
            dir = .
            .include more.cnf
            [ ca ]
            certs = $dir/certs
            [ req ]
            distinguished_name = asked
            req_extensions = member
            default_bits = 2048
            [ asked ]
            commonName = Name
            0.organizationName_default = lab
            [ member ]
            extendedKeyUsage = clientAuth, serverAuth
            keyUsage = critical, digitalSignature
            subjectAltName = ${ENV::SAN}, @names
            [names]
            DNS.1 = a.example # remark
            IP.1 = 10.0.0.1
            """,
            "{\"CN\": \"x\", \"hosts\": [\"a.example\", \"10.0.0.1\"], \"key\": {\"algo\": \"rsa\", \"size\": 2048},"
                    + " \"names\": [{\"O\": \"lab\"}]}");

    @Override
    public String name() {
        return "request-files";
    }

    @Override
    public void round(FuzzRound round) throws IOException {
        String text = new TextMutations(round.random()).of(WHOLE);
        round.input(text);
        Path file = round.directory().resolve("x.cnf");
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        Files.writeString(round.directory().resolve("more.cnf"), "MORE = 1\n.include x.cnf\n");

        RequestFile read =
                RequestFile.read(file, round.random().nextInt(4) == 0 ? Optional.of("member") : Optional.empty());
        read.mistakes().forEach(mistake -> round.shown(Visible.text(mistake)));
        round.shown(Visible.text(read.subject().toString()));
    }
}
