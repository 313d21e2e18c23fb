package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.ControlRoom.TWIN;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.SECOND_OFFICER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Erasures.Ground;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.HouseholdKeys.Key;
import org.chancery.engine.Households.Tenancy;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.conformance.Conformance;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.PersonKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests I6 for household readings: each household has its own key, which two data officers can destroy. */
@EachDatabase
class HouseholdsTest {

    private static final Actor OPERATOR = BareEngine.person("p-city", "city", Role.CITY_OPERATOR, "city");

    private static LicenceNode node;
    private static Store store;
    private static Engine engine;
    private static int meters;

    /** A subject key store with fault injection. */
    private static final class Store implements PersonKeys {

        final AtomicReference<Runnable> beforeNextCreation = new AtomicReference<>(() -> {});
        volatile PersonKeys keys = new KeysInMemory();
        volatile boolean erasing = true;

        @Override
        public Map<String, byte[]> createAll(Collection<String> names) {
            assertThat(names).hasSizeLessThanOrEqualTo(MOST_AT_ONCE);
            beforeNextCreation.getAndSet(() -> {}).run();
            return keys.createAll(names);
        }

        @Override
        public Optional<byte[]> find(String name) {
            return keys.find(name);
        }

        @Override
        public boolean erased(String name) {
            return keys.erased(name);
        }

        @Override
        public Purge eraseAll(Collection<String> names) {
            if (!erasing) {
                throw new LedgerException.NoQuorum("the node ends here");
            }
            return keys.eraseAll(names);
        }
    }

    @BeforeAll
    static void begin(@TempDir Path folder) {
        node = new LicenceNode(folder);
        store = new Store();
        engine = node.start(store, LicenceParts.bundle());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @AfterEach
    void noWitnessObjects() {
        Conformance judge = new Conformance(engine.models()::byHash);
        for (Leaf leaf : leaves()) {
            assertThat(judge.read(leaf.index(), leaf.publicPart())).isEmpty();
        }
    }

    @Test
    void firstHouseholdsNeedNoRecordAndEachHasItsOwnKey() {
        Set<String> thousands =
                IntStream.range(0, 2_500).mapToObj(number -> "flat-" + number).collect(Collectors.toSet());
        List<String> before = records("tenancy");

        Map<String, Key> keys = households().present(TWIN, thousands);

        assertThat(records("tenancy")).isEqualTo(before);
        assertThat(keys.keySet()).isEqualTo(thousands);
        assertThat(keys.values()).allMatch(key -> key.tenancy() == 1 && key.secret().length == 32);
        assertThat(keys.get("flat-7").secret()).isNotEqualTo(keys.get("flat-8").secret());
        assertThat(households().key(TWIN, "flat-7", 1))
                .hasValue(keys.get("flat-7").secret());
        assertThat(households().key(TWIN, "flat-7", 2)).isEmpty();
        assertThat(households().tenancies(ADMIN, meter()))
                .containsExactly(new Tenancy(1, Optional.empty(), Optional.empty(), false, Optional.empty()));
    }

    @Test
    void aNewHouseholdGetsANewKeyAndIsEnteredOnce() {
        String meter = meter();
        Key first = present(meter);

        households().moveIn(OPERATOR, meter, 1);

        refused("households.moved-already", () -> households().moveIn(ADMIN, meter, 1));
        assertThat(present(meter).tenancy()).isEqualTo(2);
        assertThat(present(meter).secret()).isNotEqualTo(first.secret());
        assertThat(households().key(TWIN, meter, 1)).hasValue(first.secret());
        List<Tenancy> both = households().tenancies(AUDITOR, meter);
        assertThat(both).extracting(Tenancy::number).containsExactly(2, 1);
        assertThat(both.getLast().until()).isPresent().isEqualTo(both.getFirst().since());
    }

    @Test
    void twoOfficersEraseOneHouseholdAndTheNextStaysReadable() {
        String meter = meter();
        present(meter);
        households().moveIn(OFFICER, meter, 1);
        Key second = present(meter);
        String id = households().request(OFFICER, meter, 1, Ground.PERSON_REQUEST);

        refused("erasure.second-person", () -> households().confirm(OFFICER, id));
        refused("not-found", () -> households().certificate(OFFICER, id));
        assertThat(households().key(TWIN, meter, 1)).isPresent();
        households().confirm(SECOND_OFFICER, id);

        assertThat(households().key(TWIN, meter, 1)).isEmpty();
        assertThat(present(meter).secret()).isEqualTo(second.secret());
        assertThat(households().tenancies(OPERATOR, meter))
                .extracting(Tenancy::number, Tenancy::erased, Tenancy::erasure)
                .containsExactly(tuple(2, false, Optional.empty()), tuple(1, true, Optional.empty()));
        assertThat(erasure(id).purged()).containsExactly("voter-1", "voter-2", "voter-3");
        refused("erasure.done-already", () -> households().request(OFFICER, meter, 1, Ground.COURT_ORDER));
    }

    @Test
    void theRecordThatDecidesOnThePresentHouseholdBeginsTheNextAndNoRecordTellsWhere() {
        String meter = meter();
        String id = erase(meter);

        assertThat(present(meter).tenancy()).isEqualTo(2);
        List<String> told = records(id);
        assertThat(told).hasSize(3);
        assertThat(told.get(1)).contains("tenancy-erasure-confirmed", "tenancy-begun");
        assertThat(String.join("", records(""))).doesNotContain(meter, OFFICER.personId(), SECOND_OFFICER.personId());
    }

    @Test
    void aRequestThatIsDeclinedErasesNothingAndCanBeMadeAgain() {
        String meter = meter();
        present(meter);
        String id = households().request(OFFICER, meter, 1, Ground.CONSENT_WITHDRAWN);
        refused("erasure.asked-already", () -> households().request(SECOND_OFFICER, meter, 1, Ground.COURT_ORDER));

        households().decline(SECOND_OFFICER, id);

        refused("erasure.decided-already", () -> households().confirm(SECOND_OFFICER, id));
        assertThat(households().key(TWIN, meter, 1)).isPresent();
        String again = households().request(OFFICER, meter, 1, Ground.COURT_ORDER);
        assertThat(households().erasures(OFFICER))
                .extracting(Households.Erasure::id)
                .containsSubsequence(again, id);
    }

    @Test
    void eachDoesOnlyWhatTheirRoleAllows() {
        String meter = meter();
        String id = households().request(OFFICER, meter, 1, Ground.COURT_ORDER);
        for (Actor other : List.of(ADMIN, OPERATOR, AUDITOR, ANALYST, FOUNDER, TWIN)) {
            refused("erasure.officers-only", () -> households().request(other, meter, 1, Ground.COURT_ORDER));
            refused("erasure.officers-only", () -> households().confirm(other, id));
            refused("erasure.officers-only", () -> households().decline(other, id));
            refused("erasure.officers-only", () -> households().erasure(other, id));
            refused("erasure.officers-only", () -> households().erasures(other));
            refused("erasure.officers-only", () -> households().certificate(other, id));
        }
        for (Actor person : List.of(ADMIN, OPERATOR, OFFICER)) {
            refused("households.twin-only", () -> households().present(person, Set.of(meter)));
            refused("households.twin-only", () -> households().key(person, meter, 1));
        }
        refused("households.movers-only", () -> households().moveIn(AUDITOR, meter, 1));
        refused("households.keepers-only", () -> households().tenancies(ANALYST, meter));
        assertThat(erasure(id).state()).isEqualTo(State.REQUESTED);
    }

    @Test
    void whatDoesNotExistOrIsNotSoIsRefused() {
        String meter = meter();
        refused("not-found", () -> households().request(OFFICER, meter, 2, Ground.COURT_ORDER));
        refused("not-found", () -> households().request(OFFICER, "never-enrolled", 1, Ground.COURT_ORDER));
        refused("not-found", () -> households().moveIn(ADMIN, "never-enrolled", 1));
        refused("households.retention-unstated", () -> households().request(OFFICER, meter, 1, Ground.RETENTION_ENDED));
    }

    @Test
    void aKeyThatIsErasedWhileItIsAskedForIsNotHandedOut() {
        String meter = meter();
        Key first = present(meter);
        store.beforeNextCreation.set(() -> erase(meter));

        Key handed = present(meter);

        assertThat(handed.tenancy()).isEqualTo(2);
        assertThat(handed.secret()).isNotEqualTo(first.secret());
    }

    @Test
    void afterARestoreWithoutTheKeysNothingOldOpensAndWhoWasErasedGetsNoKeyAgain() {
        String meter = meter();
        erase(meter);
        Key before = present(meter);
        PersonKeys kept = store.keys;
        store.keys = new KeysInMemory();
        try {
            assertThat(households().key(TWIN, meter, 2)).isEmpty();
            assertThat(present(meter).tenancy()).isEqualTo(2);
            assertThat(present(meter).secret()).isNotEqualTo(before.secret());
            assertThat(households().tenancies(ADMIN, meter).getLast().erased()).isTrue();
        } finally {
            store.keys = kept;
        }
    }

    @Test
    void aNodeThatEndsBetweenDecisionAndDestructionGoesOnAfterItsRestartAndTellsOnce() throws Exception {
        String meter = meter();
        present(meter);
        store.erasing = false;
        String id = erase(meter);
        assertThat(erasure(id).state()).isEqualTo(State.CONFIRMED);
        assertThat(households().key(TWIN, meter, 1)).isPresent();
        assertThat(present(meter).tenancy())
                .as("nothing more is sealed under it")
                .isEqualTo(2);

        engine.close();
        node.loseDatabase();
        store.erasing = true;
        engine = node.start(store, LicenceParts.bundle());

        LicenceNode.until("it is carried out", () -> erasure(id).state() == State.ERASED);
        assertThat(households().key(TWIN, meter, 1)).isEmpty();
        assertThat(records(id))
                .filteredOn(one -> one.contains("tenancy-erased"))
                .hasSize(1);
        LicenceNode.agrees(engine);
    }

    private static Households households() {
        return engine.controlRoom().households();
    }

    private static String meter() {
        String id = "urn:ngsi-ld:Meter:" + ++meters;
        engine.controlRoom().devices().issue(ADMIN, List.of(id), "");
        return id;
    }

    private static Key present(String meter) {
        return households().present(TWIN, Set.of(meter)).get(meter);
    }

    /** Erases the meter's first household. */
    private static String erase(String meter) {
        String id = households().request(OFFICER, meter, 1, Ground.COURT_ORDER);
        households().confirm(SECOND_OFFICER, id);
        return id;
    }

    private static Households.Erasure erasure(String id) {
        return households().erasure(OFFICER, id).orElseThrow();
    }

    private static List<Leaf> leaves() {
        return node.ledger.leaves(0, node.ledger.head().size());
    }

    private static List<String> records(String containing) {
        return leaves().stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains(containing))
                .toList();
    }

    private static void refused(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
