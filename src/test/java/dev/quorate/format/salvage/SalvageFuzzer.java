package dev.quorate.format.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.util.Random;

/** Damages a database, and sometimes a request of its log. Any result must pass the check of a database. */
public final class SalvageFuzzer implements Fuzzer {
    @Override
    public String name() {
        return "salvage";
    }

    @Override
    public int briefRounds() {
        return 60;
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        Random random = round.random();
        try (var member = new CraftedMember(round.directory()).earlier("/old/", 12)) {
            member.database.compaction("finishedCompactRev", 2 + random.nextInt(12));
            member.updates("/new/", 12).update("/old/3", "again");
            byte[] file = damaged(member.commit(), random);
            if (random.nextInt(4) == 0) {
                int index = random.nextInt(member.requests.size());
                member.requests.set(index, new Mutations(random).of(member.requests.get(index)));
            }
            round.input(file);
            DatabaseSalvage salvage;
            try {
                salvage = member.salvage(file);
            } catch (DamagedException _) {
                return;
            }
            for (RebuiltDatabase exact : salvage.exact().stream().toList()) {
                assertThat(member.bytesOf(exact)).isNotEmpty();
            }
            for (RebuiltDatabase partial : salvage.partial(true).stream().toList()) {
                assertThat(member.keysOf(partial)).isNotEmpty();
                round.shown(
                        String.join("\n", new SalvageReport(partial.loss().orElseThrow(), partial.keys()).summary()));
            }
        }
    }

    /** Most bytes of a file are values, so the start of a page is hit more often. */
    private static byte[] damaged(byte[] file, Random random) {
        int pages = file.length / CraftedMember.PAGE;
        for (int count = random.nextInt(6); count > 0; count--) {
            int page = random.nextInt(pages) * CraftedMember.PAGE;
            if (random.nextInt(4) == 0) {
                System.arraycopy(file, random.nextInt(pages) * CraftedMember.PAGE + 8, file, page + 8, 4088);
            } else {
                file[page + random.nextInt(200)] = (byte) random.nextInt(256);
            }
        }
        return random.nextInt(3) == 0 ? new Mutations(random).of(file) : file;
    }
}
