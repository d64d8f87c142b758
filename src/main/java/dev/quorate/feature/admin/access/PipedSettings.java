package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Token;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes a connection with its secrets to another process of this program. */
final class PipedSettings {

    private PipedSettings() {}

    static void write(EtcdSettings settings, DataOutput pipe) throws IOException {
        EtcdSettings.Tls tls = settings.tls();
        writeAll(settings.endpoints().stream().map(Endpoint::text).toList(), pipe);
        for (Optional<Path> file : List.of(tls.caCertificate(), tls.certificate(), tls.key())) {
            writeAll(file.map(Path::toString).stream().toList(), pipe);
        }
        pipe.writeBoolean(tls.skipVerify());
        pipe.writeBoolean(tls.asked());
        writeAll(settings.credentials().map(PipedSettings::words).orElse(List.of()), pipe);
        pipe.writeLong(settings.timeouts().dial().toMillis());
        pipe.writeLong(settings.timeouts().command().toMillis());
    }

    static EtcdSettings read(DataInput pipe) throws IOException {
        return new EtcdSettings(
                readAll(pipe).stream().map(Endpoint::new).toList(),
                new EtcdSettings.Tls(file(pipe), file(pipe), file(pipe), pipe.readBoolean(), pipe.readBoolean()),
                identity(readAll(pipe)),
                new EtcdSettings.Timeouts(Duration.ofMillis(pipe.readLong()), Duration.ofMillis(pipe.readLong())),
                EtcdSettings.KeepAlive.DEFAULT);
    }

    private static List<String> words(EtcdSettings.Identity identity) {
        return switch (identity) {
            case Token(String text) -> List.of(text);
            case Credentials(String user, String password) -> List.of(user, password);
        };
    }

    private static Optional<EtcdSettings.Identity> identity(List<String> words) {
        return switch (words.size()) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(new Token(words.getFirst()));
            default -> Optional.of(new Credentials(words.getFirst(), words.getLast()));
        };
    }

    private static Optional<Path> file(DataInput pipe) throws IOException {
        return readAll(pipe).stream().findFirst().map(Path::of);
    }

    private static void writeAll(List<String> words, DataOutput pipe) throws IOException {
        pipe.writeInt(words.size());
        for (String word : words) {
            pipe.writeUTF(word);
        }
    }

    private static List<String> readAll(DataInput pipe) throws IOException {
        List<String> words = new ArrayList<>();
        for (int left = pipe.readInt(); left > 0; left--) {
            words.add(pipe.readUTF());
        }
        return words;
    }
}
