package dev.quorate.format.kubernetes;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Shows damaged objects of Kubernetes, and well-formed messages of random fields as objects of every type. */
public final class KubeValueFuzzer implements Fuzzer {
    private List<KeyValue> samples = List.of();
    private List<String> types = List.of();

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public void prepare(Path directory) {
        samples = KubeSamples.all();
        types = KubeSamples.read("types.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Override
    public void round(FuzzRound round) {
        KeyValue stored = round.random().nextBoolean() ? damaged(round.random()) : invented(round.random());
        round.input(stored.value().unsafeArray());
        round.shown(KubeSamples.shown(stored));
        KubeValue.summary(stored).ifPresent(round::shown);
    }

    private KeyValue damaged(Random random) {
        return KubeSamples.holding(new Mutations(random)
                .of(samples.get(random.nextInt(samples.size())).value().toArray()));
    }

    private KeyValue invented(Random random) {
        String type = types.get(random.nextInt(types.size()));
        int dot = type.lastIndexOf('.');
        return KubeSamples.protobuf(
                type.substring(0, dot),
                type.substring(dot + 1),
                message(random, 4).toArray());
    }

    private static ProtobufMessage message(Random random, int depth) {
        var message = new ProtobufMessage();
        for (int left = random.nextInt(7); left > 0; left--) {
            int field = 1 + random.nextInt(9);
            message = depth == 0 || random.nextInt(3) == 0
                    ? message.number(field, random.nextLong() >> random.nextInt(64))
                    : message.message(field, message(random, depth - 1));
        }
        return message;
    }
}
