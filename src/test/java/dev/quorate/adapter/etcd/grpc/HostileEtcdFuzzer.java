package dev.quorate.adapter.etcd.grpc;

import dev.quorate.ProgramStart;
import dev.quorate.QuorateApplication;
import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.Palette;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Visible;
import dev.quorate.kernel.output.VisibleOutput;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs every line that reads from a cluster against a server that answers whatever it likes. */
public final class HostileEtcdFuzzer implements Fuzzer {

    private static final List<String> LINES = List.of(
            "get k",
            "get k --prefix",
            "get  --from-key --keys-only",
            "get k z --count-only",
            "get k --rev 3",
            "get k --prefix --limit 5 --sort-by VALUE --order DESCEND",
            "get k --prefix --print-value-only",
            "get k --hex",
            "lease list",
            "lease timetolive 1234 --keys",
            "lease grant 60",
            "lease keep-alive 1234 --once",
            "member list",
            "member list --hex",
            "member update etcd1 --peer-urls=http://127.0.0.1:2",
            "member remove etcd1",
            "member add new --peer-urls=http://127.0.0.1:2 --learner",
            "member promote etcd1",
            "move-leader etcd1",
            "endpoint status",
            "endpoint status --cluster",
            "endpoint health",
            "endpoint health --cluster",
            "endpoint hashkv",
            "endpoint hashkv --cluster",
            "status",
            "@etcd1 get k",
            "@cluster endpoint status",
            "alarm list",
            "alarm disarm",
            "user list",
            "user get root",
            "user get root --detail",
            "role list",
            "role get root",
            "auth status",
            "access can root read k",
            "downgrade validate 3.4.0",
            "snapshot save %s/s.db",
            "connect %s",
            "compaction",
            "compaction 5",
            "defrag --cluster",
            "put k v",
            "put k v --prev-kv",
            "del k",
            "del k --prefix --dry-run",
            "txn",
            "lock l true --ttl 2",
            "elect e v --listen",
            "pki list --served",
            "pki lint",
            "context explain",
            "version");

    private static final List<String> FORMATS =
            List.of("simple", "json", "fields", "table", "yaml", "protobuf", "auto");

    private HostileEtcd etcd;
    private HostilePort port;

    @Override
    public String name() {
        return "hostile-etcd";
    }

    @Override
    public int briefRounds() {
        return 40;
    }

    @Override
    public void prepare(Path directory) throws IOException {
        etcd = new HostileEtcd();
        port = new HostilePort();
    }

    @Override
    public void close() {
        etcd.close();
        port.close();
    }

    @Override
    public void round(FuzzRound round) {
        Random random = round.random();
        boolean noise = random.nextInt(10) == 0;
        String endpoint =
                (random.nextInt(12) == 0 ? "https" : "http") + "://127.0.0.1:" + (noise ? port.port() : etcd.port());
        List<String> words = words(round, endpoint);
        boolean terminal = random.nextInt(4) > 0;
        round.input(String.join(" ", words) + (terminal ? " at a terminal" : " in a pipe") + " port " + etcd.port());
        etcd.answerBy(new Random(random.nextLong()));
        port.answerBy(new Random(random.nextLong()));

        run(round, words, terminal);
    }

    private List<String> words(FuzzRound round, String endpoint) {
        Random random = round.random();
        String line = LINES.get(random.nextInt(LINES.size()));
        List<String> words = new ArrayList<>();
        for (String word : line.split(" ", -1)) {
            words.add(
                    word.equals("%s")
                            ? endpoint
                            : word.replace("%s", round.directory().toString()));
        }
        words.addAll(List.of("--endpoints=" + endpoint, "--dial-timeout=300ms", "--command-timeout=600ms", "--yes"));
        words.add("--write-out=" + FORMATS.get(random.nextInt(FORMATS.size())));
        if (random.nextInt(4) == 0) {
            words.add("--user=root:hunter2");
        }
        if (Boolean.getBoolean("fuzz.debug")) {
            words.add("--debug");
        }
        return words;
    }

    private static void run(FuzzRound round, List<String> words, boolean terminal) {
        InputStream in = new ByteArrayInputStream("mod(\"a\") > \"0\"\n\nget a\n\n\n".getBytes(StandardCharsets.UTF_8));
        var written = new ByteArrayOutputStream();
        OutputStream out = terminal ? new VisibleOutput(written, () -> false, Palette.NONE) : written;
        List<String> error = Collections.synchronizedList(new ArrayList<>());
        Streams streams = new Streams(
                in,
                out,
                line -> error.add(Visible.text(line)),
                terminal ? Surface.terminal(100) : Surface.PIPE,
                new StreamQuestions(in, false));
        Map<String, String> environment =
                Map.of("QUORATE_HOME", round.directory().resolve("home").toString());

        QuorateApplication.run(new ProgramStart(words, environment, streams, false));

        String talk = String.join("\n", error);
        round.shown(talk);
        if (terminal) {
            round.shown(written.toString(StandardCharsets.UTF_8));
        }
        if (talk.contains("hunter2")) {
            throw new AssertionError("a password is shown: " + talk);
        }
    }
}
