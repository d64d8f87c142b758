package dev.quorate.model.spec.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An inventory in INI format gives the same members as what {@code ansible-inventory --list} makes of it. */
class AnsibleAgreementTest {

    private static final String INVENTORY = """
        [outer:children]
        etcd
        [etcd]
        a:2201 ansible_host=10.1.0.1
        b:2202 ansible_host=10.1.0.2 ansible_port=2203 # not 2202
        c[01:05:2].example:2204
        d[:1].example ansible_user="o p"s
        e[A:B].example ansible_user=o\\ p#s
        f ansible_host="'10.1.0.6'" ansible_ssh_common_args="-o \\"ProxyJump b\\""
        10.1.0.7:2205 etcd_member_name=g
        [fd00::8]:2206 etcd_member_name=h
        fd00::9 etcd_member_name=i
        ; j.example
        k.example
        l.example
        m.example ansible_user=early
        [zeta]
        k.example:2207
        l.example
        m.example ansible_user=late
        [alpha]
        k.example
        [urgent]
        l.example
        [etcd:vars]
        ansible_port = 2222  # not 22
        ansible_ssh_private_key_file="/keys/a #1" # quoted
        [zeta:vars]
        ansible_user='zeta' # wins by its name
        [alpha:vars]
        ansible_user=alpha
        [urgent:vars]
        ansible_user=urgent
        ansible_group_priority=5
        [outer:vars]
        ansible_port=2208
        [all:vars]
        ansible_user=everybody
        """;

    @TempDir
    private Path directory;

    private static Imported read(String text) {
        return ImportFormats.read("hosts", text, Optional.empty(), Optional.empty());
    }

    @Test
    void readsAnInventoryAsAnsibleDoes() throws IOException, InterruptedException {
        Tools.require("ansible-inventory");
        Path inventory = Files.writeString(directory.resolve("hosts.ini"), INVENTORY);
        Path list = directory.resolve("list.json");
        var ansible = new ProcessBuilder(
                        "sh", "-c", "exec ansible-inventory --list -i \"$0\" </dev/null", inventory.toString())
                .redirectOutput(list.toFile())
                .redirectError(directory.resolve("errors").toFile());
        ansible.environment().putAll(Map.of("ANSIBLE_HOME", directory.toString(), "LC_ALL", "C.UTF-8"));
        int status = ansible.start().waitFor();

        Imported own = read(INVENTORY);

        assertThat(status).as(Files.readString(directory.resolve("errors"))).isZero();
        assertThat(own.mistakes()).isEmpty();
        assertThat(own.members())
                .hasSize(16)
                .containsExactlyElementsOf(read(Files.readString(list)).members());
    }

    @Test
    void namesValuesThatAnsibleCouldNotUse() {
        Imported imported = read("[etcd]\na.example ansible_port=ssh\n[etcd:vars]\nansible_user=ops # not root\n");

        assertThat(imported.members().getFirst().ssh().user()).contains("ops");
        assertThat(imported.mistakes())
                .containsExactly(
                        "line 4: the comment after ansible_user was ignored; Ansible treats it as part of the value",
                        "a.example: ansible_port was ignored because \"ssh\" is not a valid port");
    }

    @Test
    void refusesInventoriesPastTheLimits() {
        String nested = IntStream.range(0, 10_000)
                .mapToObj(level -> "[g%d:children]\ng%d\n".formatted(level, level + 1))
                .collect(Collectors.joining("", "", "[g10000]\na.example\n"));

        assertThatThrownBy(() -> read(nested))
                .hasMessageStartingWith(
                        "the inventory is too large at group g9898: it nests groups more than 100 levels deep");
        assertThatThrownBy(() -> read("[etcd]\n" + "a[1:1000]\n".repeat(101)))
                .hasMessage("the inventory is too large at group etcd: it lists more than 50,000 hosts");
        assertThat(read("[etcd]\na[1:999][1:999][1:999][2:1]\n").mistakes())
                .singleElement()
                .asString()
                .endsWith("too many hosts");
    }
}
