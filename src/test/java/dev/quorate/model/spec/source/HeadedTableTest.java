package dev.quorate.model.spec.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slash in a table of these tests ends a line. */
class HeadedTableTest {

    private static Imported read(String table) {
        return ImportFormats.read("hosts", table.replace('/', '\n'), Optional.empty(), Optional.empty());
    }

    private static List<String> members(String table) {
        return read(table).members().stream()
                .map(member -> String.join(
                        " ",
                        member.name(),
                        member.address(),
                        member.host().orElse("-"),
                        member.zone().orElse("-")))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,public_ip,private_ip,zone/db1,198.51.100.1,10.1.0.1,a",
                "Zone;Private IP;Hostname;Public IP/a;10.1.0.1;db1;198.51.100.1",
                "sep=;/Servers of the team;;;/;;;/RACK;IP (public);IP (private);Node;/a;198.51.100.1;10.1.0.1;db1;/;;;",
                "name\tnote\texternal-ip\tinternal-ip\taz/db1\t\t198.51.100.1\t10.1.0.1\ta",
                "\"name\",\"note\",\"host\",\"address\",\"zone\"/\"db1\",\"b, \"\"c\"\" #1\",\"198.51.100.1\",\"10.1.0.1\",\"a\"",
                "name,note,host,address,zone/db1,\"two/lines\",198.51.100.1,10.1.0.1,a",
                "| # | **Name** | Public IP | Private IP | Zone |/|--|:-:|--|--|--|/| 1 | `db1` | 198.51.100.1 | 10.1.0.1 | a |",
                "Name Public IP Private IP Zone/db1 198.51.100.1 10.1.0.1 a # first",
                "NAME  NOTE     PUBLIC IP     PRIVATE IP  ZONE/db1   is a vm  198.51.100.1  10.1.0.1    a",
                "# name,public_ip,private_ip,zone/db1,198.51.100.1,10.1.0.1,a",
                "name,ip,ip,zone/db1,198.51.100.1,10.1.0.1,a",
                "name,public_ip,backend,zone/db1,198.51.100.1,10.1.0.1,a",
                "name,\u00a0public_ip,private_ip,zone/db1\u200b,198.51.100.1\u00a0, 10.1.0.1,a/name,public_ip,private_ip,zone",
            })
    void takesColumnsByTheirHeadings(String table) {
        assertThat(members(table)).containsExactly("db1 10.1.0.1 198.51.100.1 a");
        assertThat(read(table).mistakes()).isEmpty();
    }

    @Test
    void saysWhatEachColumnWasTakenFor() {
        Imported imported = read("name,ip,owner,zone,ssh_port,ssh_user/db1,10.1.0.1,ann,rack-1,2222,ops");

        assertThat(imported.notes())
                .containsExactly(
                        "\"name\" is used as the name",
                        "\"ip\" is used as the address for cluster traffic",
                        "\"zone\" is used as the zone",
                        "\"ssh_user\" is used as the SSH user",
                        "\"ssh_port\" is used as the SSH port",
                        "ignored columns: \"owner\"");
        assertThat(imported.members().getFirst().host()).isEmpty();
        assertThat(imported.members().getFirst().ssh().port()).hasValue(2222);
        assertThat(imported.members().getFirst().ssh().user()).contains("ops");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
        name,public_ip,private_ip/db1,198.51.100.1,10.1.0.1/db2,198.51.100.2, -> "private_ip" is empty
        name private_ip public_ip zone/db1 10.1.0.1 198.51.100.1 a/db2 198.51.100.2 a -> it has 3 columns, but the header has 4
        name private_ip public_ip/db1 10.1.0.1 198.51.100.1/db2             198.51.100.2 -> "private_ip" is empty
        """)
    void neverTakesThePublicAddressForAMissingPrivateOne(String table, String why) {
        assertThat(read(table).members()).extracting(NodeSpec::name).containsExactly("db1");
        assertThat(read(table).mistakes()).containsExactly("line 3 was skipped: " + why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name,public_ip/db1,198.51.100.1", "db1 198.51.100.1 10.1.0.1"})
    void warnsIfEtcdWillListenOnAPublicAddress(String table) {
        assertThat(read(table).members()).extracting(NodeSpec::address).containsExactly("198.51.100.1");
        assertThat(read(table).notes().getLast()).startsWith("Warning: ").contains("will listen on");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"db1,10.1.0.1,jump", "name address/db1 10.1.0.1 jump", "name,address,host/db1 10.1.0.1 jump"})
    void readsTheUsualColumnsByPosition(String table) {
        assertThat(members(table)).containsExactly("db1 10.1.0.1 jump -");
    }

    @Test
    void namesAMissingColumn() {
        assertThat(read("name,zone/db1,a").mistakes())
                .containsExactly(
                        "line 1 has no column for the address for cluster traffic; use the headings name, address, host and zone");
    }

    @Test
    void anEmptyColumnIsNotCalledMissing() {
        assertThat(read("name,address/,10.1.0.1/,10.1.0.2").mistakes())
                .containsExactly("line 2 was skipped: \"name\" is empty", "line 3 was skipped: \"name\" is empty");
        assertThat(read("name,address/db1,").mistakes()).containsExactly("line 2 was skipped: \"address\" is empty");
    }

    @Test
    void refusesAUserThatTheClusterFileWouldRefuse() {
        Imported found = read("name,address,ssh_user/db1,10.1.0.1,ops/db2,10.1.0.2,ｏｐｓ");

        assertThat(found.members()).extracting(NodeSpec::name).containsExactly("db1");
        assertThat(found.dropped())
                .containsExactly("line 3 was skipped: \"ssh_user\" has \"ｏｐｓ\", which is not a valid user name");
    }
}
