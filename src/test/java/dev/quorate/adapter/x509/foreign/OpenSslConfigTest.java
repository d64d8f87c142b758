package dev.quorate.adapter.x509.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our reading of openssl's files against openssl's. */
class OpenSslConfigTest {

    @TempDir
    private Path directory;

    /** Lines before {@code [req]}, and the name that the request is to have. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "V = a.example\n!DNS:$V",
                "V = a\n!DNS:${V}.example",
                "V = a\n!DNS:$(V)b.example",
                "[s]\nV = a.example\n!DNS:$s::V",
                "[s]\nV = a.example\n!DNS:${s::V}",
                "V = a.example\n!DNS:$none::V",
                "V = a.example # remark\n!DNS:$V # remark",
                "V = \"a.example\"\n!DNS:$V",
                "V = 'a'.\"example\"\n!DNS:$V",
                "V = 1\nV = a.example\n!DNS:$V",
                "V = a\\\n.example\n!DNS:$V",
                "V = \\a.example\n!DNS:$V",
                "HOME = a.example\n!DNS:${ENV::NOT_SET_ANYWHERE}x\nNOT_SET_ANYWHERE = b.",
                "NOT_SET_ANYWHERE = a.example\n!DNS:${ENV::NOT_SET_ANYWHERE}",
                ".include FOLDER/more.cnf\n!DNS:$MORE",
                ".include = FOLDER/more.cnf\n!DNS:$MORE",
                ".pragma dollarid:on\nV = a.example\n!DNS:${V}",
                "s::V = a.example\n!DNS:$s::V",
                "!critical, DNS:a.example",
                "!IP:10.0.0.1,DNS:a.example",
                "!@names\n[names]\nDNS.1 = a.example\nDNS.b.2 = b.example\nIP.1 = ::1",
                "!DNS:$NOT_SET_ANYWHERE",
                "!DNS:${V",
            })
    void namesAreThoseThatOpensslWouldWrite(String variant) throws Exception {
        Files.writeString(directory.resolve("more.cnf"), "MORE = more.example\n");
        String placed = variant.replace("FOLDER", directory.toString());
        int mark = placed.indexOf('!');
        String rest = placed.substring(mark + 1);
        int end = rest.indexOf('\n') < 0 ? rest.length() : rest.indexOf('\n');
        Path file = Files.writeString(
                directory.resolve("openssl.cnf"),
                placed.substring(0, mark) + """
                    [req]
                    distinguished_name = dn
                    req_extensions = ext
                    prompt = no
                    [dn]
                    CN = x
                    [ext]
                    subjectAltName = %s
                    """.formatted(rest.substring(0, end)) + rest.substring(end) + "\n");

        Optional<List<String>> theirs = openssl(file);

        assertThat(ours(file)).as(theirs.toString()).isEqualTo(theirs);
    }

    private static Optional<List<String>> ours(Path file) {
        try {
            return Optional.of(RequestFile.read(file).names().stream()
                    .map(name -> name.kind() + ":" + name.value())
                    .toList());
        } catch (OperatorException refused) {
            return Optional.empty();
        }
    }

    private Optional<List<String>> openssl(Path file) throws Exception {
        OpenSsl.Result made = OpenSsl.run(
                "req",
                "-new",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-keyout",
                directory.resolve("k"),
                "-config",
                file,
                "-out",
                directory.resolve("r"));
        if (made.status() != 0) {
            return Optional.empty();
        }
        String text = OpenSsl.output("req", "-in", directory.resolve("r"), "-noout", "-text");
        return Optional.of(text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("DNS:") || line.startsWith("IP Address:"))
                .flatMap(line -> List.of(line.split(", ")).stream())
                .map(name ->
                        name.replace("IP Address:0:0:0:0:0:0:0:1", "IP:::1").replace("IP Address:", "IP:"))
                .toList());
    }

    @Test
    void theEnvironmentCountsBeforeTheTopOfTheFile() {
        OpenSslConfig config = OpenSslConfig.parse(
                Path.of("x.cnf"), "SAN = a\n[s]\nv = ${ENV::SAN}\nw = $ENV::OTHER\n", Map.of("SAN", "b")::get);

        assertThat(config.section("s")).containsEntry("v", "b");
        assertThatThrownBy(() -> config.required(Path.of("x.cnf"), "s"))
                .hasMessage("x.cnf: line 4: the variable ENV::OTHER has no value");
    }

    @Test
    void sectionsThatNobodyAsksForDoNotMatter() throws Exception {
        Path file = Files.writeString(directory.resolve("openssl.cnf"), """
            [ca]
            dir = $ENV::NOT_SET_ANYWHERE/x
            [v3]
            keyUsage = nonsense
            [req]
            distinguished_name = dn
            req_extensions = ext
            [dn]
            [ext]
            subjectAltName = DNS:a.example
            [member]
            subjectAltName = DNS:b.example
            """);

        assertThat(RequestFile.read(file).names()).map(Object::toString).containsExactly("DNS:a.example");
        assertThat(RequestFile.read(file, Optional.of("member")).names())
                .map(Object::toString)
                .containsExactly("DNS:b.example");
        assertThatThrownBy(() -> RequestFile.read(file, Optional.of("none")))
                .hasMessage(file + ": section [none] does not exist");
        assertThatThrownBy(() -> RequestFile.read(file, Optional.of("v3"))).hasMessageContaining("nonsense");
    }

    @Test
    void aNumberWithoutEndInARequestOfCfsslIsRefused() throws Exception {
        Path file =
                Files.writeString(directory.resolve("csr.json"), "{\"key\": {\"size\": " + "9".repeat(2_000) + "}}");

        assertThatThrownBy(() -> RequestFile.read(file))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("a number or a string in the file is too long");
    }

    @Test
    void aFileThatIncludesItselfEnds() throws Exception {
        Path file = Files.writeString(directory.resolve("openssl.cnf"), ".include openssl.cnf\n[req]\n");

        assertThatThrownBy(() -> RequestFile.read(file)).hasMessageContaining("includes openssl.cnf");
    }
}
