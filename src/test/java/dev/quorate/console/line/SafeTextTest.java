package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.session.audit.SecretRule;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SafeTextTest {

    @TempDir
    private static Path home;

    private static SafeText text;

    @BeforeAll
    static void readWhatCommandsDeclare() {
        text = new SafeText(Catalogs.real(home));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get a --password hunter2 | get a --password ***",
                "get a --password=hunter2 --hex | get a --password=*** --hex",
                "--user root:hunter2 get a | --user root:*** get a",
                "get a --user=root:hunter2 | get a --user=root:***",
                "user add ann --new-user-password hunter2 | user add ann --new-user-password ***",
                "user add ann:hunter2 | user add ann:***",
                "let a = user add ann:hunter2 | let a = user add ann:***",
                "let a = put /app/token hunter2 | let a = put /app/token ***",
                "let password = \"hunter2\" | let password = ***",
                "on-error user add ann:hunter2 | on-error user add ann:***",
                "if healthy; user add ann:hunter2; end | if healthy; user add ann:***; end",
                "set password hunter2 | set password ***",
                "set user root:hunter2 | set user root:***",
                "connect h:1 --password \"a b\" --save x | connect h:1 --password *** --save x",
                "ETCDCTL_PASSWORD=hunter2 etcdctl get a | ETCDCTL_PASSWORD=*** etcdctl get a",
                "get a; user add ann:hunter2 | get a; user add ann:***",
                "get a; get b --password x; get c | get a; get b --password ***; get c",
                "put password hunter2 | put password ***",
                "put /app/Secret hunter2 | put /app/Secret ***",
                "put /app/token 'a b' --lease 12 | put /app/token *** --lease 12",
                "put --lease 12 /api-key hunter2 | put --lease 12 /api-key ***",
                "--user joe put /credentials/x -- hunter2 | --user joe put /credentials/x -- ***",
                "@m1 put /secret/x -5 | @m1 put /secret/x ***",
                "pu /secret/x y | pu /secret/x ***",
                "get a; put /my-passwd x; get b | get a; put /my-passwd ***; get b",
                "lock l put /secret/x hunter2 | lock l put /secret/x ***",
                "txn --then 'put /secret/x hunter2' | txn --then ***",
                "txn '--then=put /secret/x hunter2' | txn --then=***",
                "txn --compare 'value(\"/secret/x\") = \"v\"' | txn --compare ***",
                "--auth-jwt-token abc get a | --auth-jwt-token *** get a",
                "put /a b --api-secret=abc | put /a b --api-secret=***",
                "QUORATE_TOKEN=abc put a b | QUORATE_TOKEN=*** put a b",
                "run -c 'put /secret/x hunter2' | run -c ***",
                "run f --set password=hunter2 --set a=b | run f --set password=*** --set a=b",
                "run f --set=db_password=hunter2 | run f --set=db_password=***",
                "user add --interactive=false ann:s | user add --interactive=false ann:***",
                "user add --interactive ann:s | user add --interactive ann:***",
                "us a ann:s | us a ann:***",
                "user --endpoints h:1 add -w json ann:s | user --endpoints h:1 add -w json ann:***",
                "every 5 user add ann:s | every 5 user add ann:***",
                "user --user root:x add ann:s | user --user root:*** add ann:***",
                "user add ann s | user add ann ***",
                "user add ann:s t | user add ann:*** ***",
                "user passwd ann s --endpoints h:1 | user passwd ann *** --endpoints h:1",
                "user add -- ann:s | user add -- ann:***",
                "user add ann --no-password x | user add ann --no-password ***",
                "pki init --passphrase s | pki init --passphrase ***",
                "make-mirror h --dest-user a:s --dest-password s | make-mirror h --dest-user a:*** --dest-password ***",
                "connect https://root:s@h:2379 | connect https://root:***@h:2379",
                "connect root:s@h:2379 | connect root:***@h:2379",
                "connect h:1 http://a:s@b:1 | connect h:1 http://a:***@b:1",
                "get k --endpoints root:s@h:2379 | get k --endpoints root:***@h:2379",
                "get k '--endpoints=a:1;root:s@h:2379' | get k --endpoints=a:***@h:2379",
                "make-mirror --prefix a //root:s@h | make-mirror --prefix a //root:***@h",
                "member add a --peer-urls http:/root:s@h:1 | member add a --peer-urls http:/root:***@h:1",
                "set endpoints root:s@h | set endpoints root:***@h",
                "ETCDCTL_ENDPOINTS=root:s@h get k | ETCDCTL_ENDPOINTS=root:***@h get k",
                "put /app/env API_TOKEN=abc | put /app/env API_TOKEN=***",
                "etcdctl put /secret/x hunter2 | etcdctl put /secret/x ***",
                "lock l -- curl -u ann:s https://h | lock l -- curl -u ann:*** https://h",
                "watch k -- etcdctl put /secret/x hunter2 | watch k -- etcdctl put /secret/x ***",
            })
    void blotsSecretsOut(String typed, String kept) {
        assertThat(text.of(typed, SecretRule.DEFAULT)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ptu /secret/x hunter2 | ptu /secret/x ***",
                "usr add ann:hunter2 | usr add ann:***",
                "get a --pasword hunter2 | get a --pasword ***",
                "user add ann --new-user-pasword=hunter2 | user add ann --new-user-pasword=***",
                "put --bogus 5 /secret/x hunter2 | put --bogus 5 /secret/x ***",
            })
    void blotsSecretsOutOfMistypedLines(String typed, String kept) {
        assertThat(text.of(typed, SecretRule.DEFAULT)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put a 'b c' | put a (3 bytes)",
                "put 'a b' -- -c | put 'a b' -- (2 bytes)",
                "--user root:x put /secret/x hunter2 | --user root:*** put /secret/x (7 bytes)",
                "txn --compare 'value(\"a\") = \"b\"' --then 'put a b' | "
                        + "txn --compare *** --then 'put a (1 bytes)'",
                "del a --prefix | del a --prefix",
            })
    void saysOfValuesOnlyHowLongTheyAreWhereALineIsAudited(String typed, String kept) {
        assertThat(new HarmlessLine(text.catalog()).of(Lexer.lex(typed).lines().getFirst()))
                .isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a",
                "get a --user root",
                "connect h:1 --password-file secrets/pw",
                "put /app/port 8080",
                "put /app/a value(/secret)",
                "get /secret/x",
                "del /secret --prefix",
                "txn --then 'put /a b'",
                "watch /secret -- echo put",
                "put k 'a:b'",
                "role add secret-keeper",
                "user get ann:b",
                "user grant-role ann app",
                "connect https://h:2379 user@x",
                "put a:b c@d",
                "get k --password",
                "snapshot restore s.db --initial-cluster-token etcd-1",
                "member list --hepl",
            })
    void leavesOtherLinesAlone(String line) {
        assertThat(text.of(line, SecretRule.DEFAULT)).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put /app/port 8080 | put /app/port ***",
                "put /app/port 8080 --lease 5 | put /app/port *** --lease 5",
                "txn --then 'put /a b' | txn --then ***",
                "get /a | get /a",
                "member add x --peer-urls http://h:2380 | member add x --peer-urls http://h:2380",
            })
    void keepsNoValueAtAllWhereThatIsAsked(String typed, String kept) {
        assertThat(text.of(typed, SecretRule.of("", true))).isEqualTo(kept);
    }

    @Test
    void goesByTheWordsThatAreSet() {
        SecretRule rule = SecretRule.of("pin, Salt", false);

        assertThat(text.of("put /SALT/1 x; put /secret y; put /pin/2 z", rule))
                .isEqualTo("put /SALT/1 ***; put /secret y; put /pin/2 ***");
    }

    @Test
    void knowsALineThatLacksItsSecret() {
        assertThat(SafeText.lacksSecret("put /secret ***")).isTrue();
        assertThat(SafeText.lacksSecret("get a --user root:***")).isTrue();
        assertThat(SafeText.lacksSecret("put /secret '***'")).isFalse();
        assertThat(SafeText.lacksSecret("put /secret x")).isFalse();
    }

    @Test
    void keepsNoSecretBelowALine() {
        String kept = text.of("get a; put /db/password <<END\nhunter2\nEND\nget b", SecretRule.DEFAULT);

        assertThat(kept).isEqualTo("get a; put /db/password <<END\n***");
        assertThat(SafeText.lacksSecret(kept + "\nEND")).isTrue();
        assertThat(text.of("put a <<END\npassword: hunter2", SecretRule.DEFAULT))
                .isEqualTo("put a <<END\n***");
        assertThat(text.of("put a <<END\nb\nEND", SecretRule.DEFAULT)).isEqualTo("put a <<END\nb\nEND");
    }

    @Test
    void blotsALineThatIsNotFinished() {
        assertThat(text.of("get a --password 'hunter", SecretRule.DEFAULT)).isEqualTo("get a --password ***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host exec 'etcdctl --user root:hunter2 get a'",
                "host exec --sudo 'cd /tmp && TOKEN=hunter2 ./deploy'",
                "host exec 'etcdctl user add ann:hunter2'",
                "host exec -- sh -c 'curl -u ann:hunter2 localhost | wc'",
                "lock a -- sh -c 'mysql --password=hunter2'",
                "watch a -- sh -c 'etcdctl put /secret/a hunter2'",
                "every 2s 'get a --password hunter2'",
            })
    void hidesSecretsInACommandLineThatIsOneWord(String typed) {
        assertThat(text.of(typed, SecretRule.DEFAULT)).doesNotContain("hunter2").matches(SafeText::lacksSecret);
        assertThat(new HarmlessLine(text.catalog()).of(Lexer.lex(typed).lines().getFirst()))
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '^',
            value = {
                "!AWS_SECRET_ACCESS_KEY=Zq7 true ~ '!' ***",
                "version | cat - # Zq7 ~ version | ***",
                "version | grep -v Zq7 ~ version | ",
                "audit show | where user == Zq7 ~ audit show | where ***",
                "host exec --hosts a.invalid --dry-run 'RCLONE_CONFIG_PASS=Zq7 true' ~ host exec --hosts a.invalid --dry-run ***",
                "lock job -- mysql -pZq7 ~ lock job -- *** ***",
                "watch /app -- notify Zq7 ~ watch /app -- *** ***",
                "put /app/config Zq7 ~ put /app/config (3 bytes)",
                "snapshot list :s3,secret_access_key=Zq7:bucket ~ snapshot list ***",
                "snapshot schedule nowhere --upload remote,pass=Zq7:bucket ~ snapshot schedule nowhere --upload ***",
                "snapshot list https://ann:Zq7@host ~ snapshot list ***",
                "cluster up nowhere --option discovery-token=Zq7 ~ cluster up nowhere --option discovery-token=***",
                "cluster up nowhere --option snapshot-count=5 --sudo-password-env Zq7 ~ --option snapshot-count=5 --sudo-password-env ***",
                "run missing.txt --set a=Zq7 ~ run missing.txt --set ***",
            })
    void recordsOnlyArgumentsOfHarmlessTypes(String line, String recorded) {
        assertThat(new HarmlessLine(text.catalog()).of(line)).contains(recorded).doesNotContain("Zq7");
    }

    @Test
    void keepsACommandLineThatIsOneWordAndHasNoSecret() {
        String typed = "host exec 'systemctl restart etcd; df -h | tail'";

        assertThat(text.of(typed, SecretRule.DEFAULT)).isEqualTo(typed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!etcdctl put /app/token hunter2",
                "!/opt/etcdctl user add ann:hunter2 && ls",
                "!ssh h 'etcdctl put /secret hunter2'",
                "get a | quorate put /token 'x; hunter2' >out"
            })
    void hidesTheSecretsOfEtcdctlWithinAShellCommand(String line) {
        assertThat(text.of(line, SecretRule.DEFAULT)).doesNotContain("hunter2").matches(SafeText::lacksSecret);
        assertThat(new HarmlessLine(text.catalog()).of(Lexer.lex(line).lines().getFirst()))
                .doesNotContain("hunter2");
    }
}
