package org.chancery.perf.registers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.Timing;

/** Times how long three voters take to remove one of many subject keys from their memory, files and Raft logs. */
public final class ErasureBench {

    private static final int ERASURES = 5;
    private static final int MAX_SECONDS = 10;

    private ErasureBench() {}

    /** Returns the targets that were missed. */
    public static List<String> run(Path directory, int subjects) throws IOException {
        System.out.println(MachineInfo.describe(directory));
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory))) {
            create(node.subjectKeys(), subjects);
            List<String> missed = new ArrayList<>();
            for (int i = 0; i < ERASURES; i++) {
                long start = System.nanoTime();
                List<String> pending = node.subjectKeys().erase(subjectId(subjects / ERASURES * i));
                double seconds = Timing.secondsSince(start);
                System.out.printf("erasure: %.1f s; voters that still have the key: %d%n", seconds, pending.size());
                if (seconds >= MAX_SECONDS || !pending.isEmpty()) {
                    missed.add("erasure " + (i + 1) + " on all voters within " + MAX_SECONDS + " s");
                }
            }
            return missed;
        }
    }

    private static void create(SubjectKeyStore keys, int subjects) {
        long start = System.nanoTime();
        for (int first = 0; first < subjects; first += SubjectKeyStore.MAX_BATCH_SIZE) {
            keys.createAll(IntStream.range(first, Math.min(subjects, first + SubjectKeyStore.MAX_BATCH_SIZE))
                    .mapToObj(ErasureBench::subjectId)
                    .toList());
        }
        System.out.printf("%d keys created in %.0f s%n", subjects, Timing.secondsSince(start));
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        System.out.printf("heap of all voters: %d MB%n", runtime.totalMemory() - runtime.freeMemory() >> 20);
    }

    private static String subjectId(int number) {
        return UUID.nameUUIDFromBytes(Integer.toString(number).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
