package dev.quorate.model.spec.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshArgumentsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        -J b                                                       | b
        -Jb                                                        | b
        -qJ ops@b:2222                                             | ops@b:2222
        -J a,b                                                     | a,b
        -J ssh://ops@b:2222                                        | ops@b:2222
        -o ProxyJump=b                                             | b
        -oProxyJump=b                                              | b
        -o "ProxyJump b"                                           | b
        -o 'ProxyJump = ops@b'                                     | ops@b
        -o proxyjump=b -J other                                    | b
        -o ProxyCommand="ssh -W %h:%p b"                           | b
        -o "ProxyCommand ssh -W %h:%p b"                           | b
        -o 'ProxyCommand=ssh -q -W %h:%p -p 2222 ops@b'            | ops@b:2222
        -o 'ProxyCommand="/usr/bin/ssh" -l ops b -W "[%h]:%p"'     | ops@b
        -o "ProxyCommand=ssh -o User=ops -oPort=2222 b -W %h:%p"   | ops@b:2222
        -o "ProxyCommand=exec ssh ops@b nc %h %p"                  | ops@b
        -o ProxyCommand="ssh -W [%h]:%p ops@b"                     | ops@b
        """)
    void everySpellingOfAJumpIsOne(String arguments, String jump) {
        assertThat(read(arguments).jump()).contains(jump);
    }

    @Test
    void whatAClusterFileHasASettingForIsTaken() {
        SshArguments read = read("-i /k/id -o IdentityFile=/k/two -p2222 -l ops -o UserKnownHostsFile=/k/hosts -C");

        assertThat(read.identities()).map(Object::toString).containsExactly("/k/id", "/k/two");
        assertThat(read.port()).hasValue(2222);
        assertThat(read.user()).contains("ops");
        assertThat(read.knownHosts()).map(Object::toString).contains("/k/hosts");
        assertThat(read.leftOut()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        -o StrictHostKeyChecking=no                         | -o StrictHostKeyChecking=no
        -o UserKnownHostsFile=/dev/null                     | -o UserKnownHostsFile=/dev/null
        -o "ProxyCommand=corkscrew proxy 80 %h %p"          | -o ProxyCommand=corkscrew proxy 80 %h %p
        -o "ProxyCommand=ssh b"                             | -o ProxyCommand=ssh b
        -o "ProxyCommand=ssh -i /k -W %h:%p b"              | -i /k of the jump host
        -F /x                                               | -F /x
        word                                                | "word"
        """)
    void theRestIsLeftOutByName(String arguments, String leftOut) {
        assertThat(read(arguments).leftOut()).containsExactly(leftOut);
    }

    private static SshArguments read(String arguments) {
        SshArguments read = new SshArguments();
        read.take(arguments);
        return read;
    }
}
