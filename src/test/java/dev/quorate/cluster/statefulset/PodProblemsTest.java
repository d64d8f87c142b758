package dev.quorate.cluster.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostFact.Kind;
import dev.quorate.model.spec.StatefulSetSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The objects are reduced from those of Kubernetes 1.34. */
class PodProblemsTest {
    /** Prints the file that is named after the kind of object, and is forbidden to if there is none. */
    private static final String KUBECTL = """
            #!/bin/sh
            [ "$3" = logs ] && file=log || file=$4
            cat "${0%/*}/$file" 2>/dev/null || { echo "Error from server (Forbidden): $file is forbidden" >&2; exit 1; }
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void defineStatefulSet() throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("kubectl"), KUBECTL), PosixFilePermissions.fromString("rwx------"));
        scale(3);
        put("node", "{'status':{'conditions':[{'type':'Ready','status':'True'}]}}");
        put("events", "{'items':[]}");
    }

    private void scale(int replicas) throws IOException {
        put("statefulset", """
                {'spec':{'replicas':%d,'volumeClaimTemplates':[{'metadata':{'name':'data'}}],'template':{'spec':{'containers':[
                {'name':'etcd','image':'etcd:1','resources':{'limits':{'memory':'192Mi'}},'volumeMounts':[{'name':'data','mountPath':'/data'}]}]}}}}""".formatted(replicas));
    }

    private void put(String kind, String json) throws IOException {
        Files.writeString(directory.resolve(kind), json.replace('\'', '"'));
    }

    private void pod(String phase, String container) throws IOException {
        put(
                "pod",
                "{'spec':{'nodeName':'node1'},'status':{'phase':'%s','containerStatuses':[{'name':'etcd','restartCount':4,%s}]}}"
                        .formatted(phase, container));
    }

    private void crashed(String exit) throws IOException {
        pod(
                "Running",
                "'state':{'waiting':{'reason':'CrashLoopBackOff'}},'lastState':{'terminated':{'startedAt':'2026-01-01T10:00:00Z','finishedAt':'2026-01-01T10:01:00Z',%s}}"
                        .formatted(exit));
    }

    private void event(String time, String reason, String message) throws IOException {
        put(
                "events",
                "{'items':[{'lastTimestamp':'2026-01-01T%s:00Z','reason':'%s','message':'%s'}]}"
                        .formatted(time, reason, message));
    }

    private List<HostFact> problems() throws InterruptedException {
        var kubectl = new Kubectl(directory.resolve("kubectl").toString(), Optional.empty(), "prod", "db");
        var spec = new StatefulSetSpec(Optional.empty(), "prod", "db", "etcd", Optional.empty(), "etcd", "busybox");
        return PodProblems.of(StatefulSetDefinition.read(spec, kubectl), kubectl, "etcd-1");
    }

    private HostFact only(Kind kind) throws InterruptedException {
        assertThat(problems()).extracting(HostFact::kind).containsExactly(kind);
        return problems().getFirst();
    }

    @Test
    void quotesTheLogOfTheRunThatCrashedWithoutItsColors() throws Exception {
        crashed("'exitCode':1,'reason':'Error'");
        put("log", "starting\n\u001b[38;5;1mERROR\u001b[0m There was no snapshot to restore!\n");

        assertThat(problems())
                .extracting(HostFact::what)
                .containsExactly(
                        "its container last exited with status 1 at 2026-01-01T10:01:00Z, and has been restarted 4 times",
                        "the log of that run says: ERROR There was no snapshot to restore!");
    }

    @Test
    void namesTheLimitOfAContainerThatRanOutOfMemory() throws Exception {
        crashed("'exitCode':137,'reason':'OOMKilled'");

        assertThat(only(Kind.OUT_OF_MEMORY).what()).contains("192Mi", "4 times");
    }

    @Test
    void blamesAProbeOnlyForTheRunThatItEnded() throws Exception {
        crashed("'exitCode':137,'reason':'Error'");

        event("10:01", "Killing", "Container etcd failed liveness probe, will be restarted");
        assertThat(problems()).extracting(HostFact::kind).containsExactly(Kind.EXITED, Kind.PROBE_FAILED);
        event("09:30", "Killing", "Container etcd failed liveness probe, will be restarted");
        only(Kind.EXITED);
    }

    @Test
    void explainsAContainerThatWaitsForItsImageOrItsVolume() throws Exception {
        pod("Pending", "'state':{'waiting':{'reason':'ImagePullBackOff','message':'Back-off pulling image'}}");
        assertThat(only(Kind.BLOCKED).remedy()).contains("make the image etcd:1 available");

        pod("Pending", "'state':{'waiting':{'reason':'ContainerCreating'}}");
        event("10:00", "FailedMount", "path /mnt/a does not exist");
        assertThat(only(Kind.DATA_OUT_OF_REACH).what()).contains("/mnt/a");
    }

    @Test
    void namesTheClaimThatKeepsAPodPending() throws Exception {
        put(
                "pod",
                "{'status':{'conditions':[{'type':'PodScheduled','status':'False','reason':'Unschedulable','message':'pod has unbound immediate PersistentVolumeClaims'}]}}");
        put("persistentvolumeclaim", "{'status':{'phase':'Pending'}}");

        assertThat(only(Kind.DATA_OUT_OF_REACH).remedy()).endsWith("describe pvc data-etcd-1");
    }

    @Test
    void doesNotBelieveTheStatusOfAPodWhoseNodeIsDown() throws Exception {
        crashed("'exitCode':137,'reason':'OOMKilled'");
        put("node", "{'status':{'conditions':[{'type':'Ready','status':'Unknown'}]}}");

        assertThat(only(Kind.DATA_OUT_OF_REACH).what()).isEqualTo("its node node1 is not ready");
    }

    @Test
    void aHeldPodAndAMissingReplicaAreStoppedMembers() throws Exception {
        put(
                "pod",
                "{'metadata':{'deletionTimestamp':'now','finalizers':['quorate.dev/stopped']},'status':{'phase':'Succeeded'}}");
        assertThat(only(Kind.STOPPED).what()).startsWith("Quorate has stopped it");

        put("pod", "");
        scale(0);
        assertThat(only(Kind.STOPPED).what()).endsWith("scaled to 0");
    }

    @Test
    void whatThisUserMayNotReadIsUnknown() throws Exception {
        crashed("'exitCode':1,'reason':'Error'");
        Files.delete(directory.resolve("events"));
        Files.delete(directory.resolve("node"));

        assertThat(problems()).extracting(HostFact::kind).containsExactly(Kind.UNKNOWN, Kind.EXITED, Kind.UNKNOWN);
    }

    @Test
    void theNodeIsNotNeededToExplainACrash() throws Exception {
        crashed("'exitCode':137,'reason':'OOMKilled'");
        Files.delete(directory.resolve("node"));

        only(Kind.OUT_OF_MEMORY);
    }
}
