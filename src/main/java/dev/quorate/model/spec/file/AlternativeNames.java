package dev.quorate.model.spec.file;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.base.failure.OperatorException;
import java.util.List;

/** Lists of names and addresses for certificates. */
final class AlternativeNames {

    private AlternativeNames() {}

    static final KeyFormat<List<String>> LIST = WordFormat.where(
                    AlternativeNames::isGood, "use names such as etcd1.example.com and addresses such as 10.0.0.1")
            .list();

    static boolean isGood(String text) {
        try {
            return !AlternativeName.of(text).value().isEmpty();
        } catch (OperatorException refused) {
            return false;
        }
    }
}
