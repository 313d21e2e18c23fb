package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.Test;

/** Tests that an evicted case is replayed only once, although a screen polls it every few seconds. */
class EvictedCaseLookupTest {

    @Test
    void storedCaseIsReplayedOnceUntilItChanges() throws Exception {
        try (ScriptedEngineFixture fixture = new ScriptedEngineFixture()) {
            fixture.deploy("twice.bpmn", ProcessModelBuilder.of("twice", "", """
                    start s
                    user a
                    user b
                    end e
                    s -> a
                    a -> b
                    b -> e
                    """));
            List<Leaf> before = fixture.leaves();
            List<Leaf> one = fixture.run("twice", Map.of(), "complete a");
            List<Leaf> other = fixture.run("twice", Map.of(), "complete a");
            int half = one.size() / 2;
            List<Leaf> first = new ArrayList<>(before);
            first.addAll(one.subList(0, half));
            first.addAll(other.subList(0, half));
            List<Leaf> second = new ArrayList<>(one.subList(half, one.size()));
            second.addAll(other.subList(half, other.size()));

            Map<String, byte[]> texts = new HashMap<>();
            fixture.files().forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
            ModelFileSource library = hash -> Optional.ofNullable(texts.get(hash));
            InMemoryStore store = new InMemoryStore();
            BpmnConformanceChecker checker = new BpmnConformanceChecker(library, 1);
            checker.init(store);
            LedgerConformance all = new LedgerConformance(library);
            String name = LedgerConformance.casesIn(0, one.getFirst().publicPart())
                    .iterator()
                    .next();

            for (List<Leaf> leaves : List.of(first, second)) {
                leaves.forEach(leaf -> {
                    checker.check(store.log.size(), leaf.publicPart());
                    all.read(store.log.size(), leaf.publicPart());
                    store.log.add(leaf.publicPart());
                });
                int fetched = store.fetched;
                assertThat(checker.result(name)).isEqualTo(all.result(name)).isPresent();
                assertThat(store.fetched).isGreaterThan(fetched);
                fetched = store.fetched;
                assertThat(checker.result(name)).isEqualTo(all.result(name));
                assertThat(store.fetched).isEqualTo(fetched);
            }
        }
    }

    private static final class InMemoryStore implements CheckerStateStore {

        private final List<byte[]> log = new ArrayList<>();
        private final Map<String, byte[]> stored = new HashMap<>();
        private int fetched;

        @Override
        public Optional<byte[]> get(String name) {
            return Optional.ofNullable(stored.get(name));
        }

        @Override
        public void put(String name, byte[] value) {
            stored.put(name, value);
        }

        @Override
        public byte[] entry(long leaf) {
            fetched++;
            return log.get((int) leaf);
        }
    }
}
