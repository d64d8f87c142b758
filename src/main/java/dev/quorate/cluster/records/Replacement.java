package dev.quorate.cluster.records;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.kernel.output.JsonRenderer;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The record of a {@code member replace} without hosts that is not complete. After the removal, nothing else knows the member's
 * name and peer URLs.
 *
 * @param formerId the ID of the member that is removed
 * @param peerUrls those of the member that is added
 */
public record Replacement(String name, long formerId, List<String> peerUrls) {

    public Replacement {
        peerUrls = List.copyOf(peerUrls);
    }

    /** The records of one cluster. */
    public static List<Replacement> of(StateDirectory stateDirectory, long clusterId) {
        Path directory = directory(stateDirectory, clusterId);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<Replacement> records = new ArrayList<>();
            for (Path file : files.filter(each -> each.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                records.add(parse(file, Files.readString(file)));
            }
            return records;
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read %s: %s".formatted(directory, e.getMessage()));
        }
    }

    private static Replacement parse(Path file, String text) {
        OperatorException damaged = OperatorException.of(
                ExitCode.INVALID_INPUT,
                file + " is not a valid record of a member replacement",
                "delete the file; if the member is missing from 'member list', add it with 'member add'");
        List<PlainValue> values = JsonReader.values(text, _ -> damaged);
        if (values.size() != 1 || !values.getFirst().text("formerId").matches("[0-9a-f]{1,16}")) {
            throw damaged;
        }
        PlainValue record = values.getFirst();
        return new Replacement(
                record.text("name"),
                Long.parseUnsignedLong(record.text("formerId"), 16),
                record.get("peerUrls").texts());
    }

    private static Path directory(StateDirectory stateDirectory, long clusterId) {
        return stateDirectory.seen(clusterId).resolve("replacements");
    }

    /** Each member name has one file. The name is encoded, because a member can have any name. */
    public Path file(StateDirectory stateDirectory, long clusterId) {
        return directory(stateDirectory, clusterId)
                .resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + ".json");
    }

    public String json() {
        var text = new ByteArrayOutputStream();
        new JsonRenderer(text::writeBytes, false)
                .write(Tree.fields()
                        .put("name", name)
                        .put("formerId", Long.toHexString(formerId))
                        .put("peerUrls", Tree.texts(peerUrls))
                        .build());
        return text.toString(StandardCharsets.UTF_8) + "\n";
    }

    /** The member that is removed. */
    public MemberIdentity former() {
        return new UnmanagedMember(name, peerUrls, false, member -> member.id() == formerId);
    }

    /** The member that takes its place. Some images add it themselves, and k3s gives it a new name. */
    public MemberIdentity successor(ClusterState state) {
        Set<String> urls = Set.copyOf(peerUrls);
        return new UnmanagedMember(
                name,
                peerUrls,
                UnmanagedMember.canLearn(state),
                member -> member.id() != formerId && urls.equals(Set.copyOf(member.peerUrls())));
    }

    /** Whether the former member is gone, and its successor does not vote yet. */
    public boolean isUnderWay(ClusterState state) {
        List<Member> members = state.listed();
        return former().among(members).isEmpty()
                && successor(state)
                        .among(members)
                        .filter(member -> member.started() && !member.learner())
                        .isEmpty();
    }
}
