package dev.quorate.console.recording;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.condition.SessionFacts;
import dev.quorate.console.script.RecordedCluster;
import java.util.List;
import java.util.Optional;

/** Asks the cluster of the session, unless the operator would have to type a password for it. */
public record SessionValues(SessionFacts facts) implements ClusterValues {

    @Override
    public List<Member> members() {
        return ask(client -> client.membership().list(false).members()).orElse(List.of());
    }

    @Override
    public Optional<Long> revision() {
        return ask(_ -> facts.revision());
    }

    @Override
    public Optional<Long> clusterId() {
        return ask(client -> RecordedCluster.askId(() -> client)).flatMap(id -> id);
    }

    private <T> Optional<T> ask(ParallelWork.Work<EtcdClient, T> question) {
        try {
            Optional<EtcdClient> client = facts.connections().clientInBackground();
            return client.isPresent() ? Optional.of(question.on(client.get())) : Optional.empty();
        } catch (InterruptedException | Interruption _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
