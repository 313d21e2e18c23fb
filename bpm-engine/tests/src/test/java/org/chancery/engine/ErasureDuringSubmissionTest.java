package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SubjectKeyStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an application submitted during the applicant's erasure: nothing may be stored that the erasure record does not
 * cover.
 */
@EachDatabase
class ErasureDuringSubmissionTest {

    @TempDir
    private Path directory;

    private final HookedKeyStore keys = new HookedKeyStore();
    private LicenceNodeFixture node;
    private Engine engine;
    private String first;

    /** A key store that runs callbacks between the steps of a submission. */
    private static final class HookedKeyStore implements SubjectKeyStore {

        private final SubjectKeyStore delegate = new InMemorySubjectKeyStore();
        private volatile boolean quorum = true;
        private final AtomicReference<Runnable> afterCreate = new AtomicReference<>();
        private final AtomicReference<Runnable> beforeErasedCheck = new AtomicReference<>();

        @Override
        public Map<String, byte[]> createAll(Collection<String> personIds) {
            Map<String, byte[]> created = delegate.createAll(personIds);
            runOnce(afterCreate);
            return created;
        }

        @Override
        public Optional<byte[]> find(String personId) {
            return delegate.find(personId);
        }

        @Override
        public boolean isErased(String personId) {
            runOnce(beforeErasedCheck);
            return delegate.isErased(personId);
        }

        @Override
        public PurgeResult eraseAll(Collection<String> personIds) {
            if (!quorum) {
                throw new LedgerException.NoQuorum("no quorum of the keys");
            }
            return delegate.eraseAll(personIds);
        }

        private static void runOnce(AtomicReference<Runnable> once) {
            Runnable step = once.getAndSet(null);
            if (step != null) {
                step.run();
            }
        }
    }

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory);
        engine = node.start(keys, LicenceBundles.withPersons());
        first = submit("a");
    }

    @AfterEach
    void tearDown() {
        engine.close();
    }

    /** Submits a case with a field encrypted under the applicant's own key. */
    private String submit(String key) {
        Map<String, Object> form = new HashMap<>(LicenceBundles.application());
        form.put("plans", "奶制品");
        return engine.cases().start(FOUNDER, "licence", form, key);
    }

    private String requestErasure() {
        return engine.erasures().request(OFFICER, first, FOUNDER.personId(), LegalBasis.COURT_ORDER, true);
    }

    private void assertSubmissionRejected(String code) {
        assertThatThrownBy(() -> submit("b"))
                .isInstanceOfSatisfying(
                        NotPermitted.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(code));
        assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(1);
    }

    @Test
    void noApplicationIsAcceptedBetweenDecisionAndKeyDestruction() {
        keys.quorum = false;
        assertThat(engine.erasures().confirm(SECOND_OFFICER, requestErasure()).state())
                .isEqualTo(State.CONFIRMED);
        assertSubmissionRejected("person.erasing");
    }

    @Test
    void keyThatIsDestroyedAfterItWasMadeKeepsNothing() {
        keys.afterCreate.set(() -> keys.delegate.erase(FOUNDER.personId()));
        assertSubmissionRejected("person.erased");
    }

    @Test
    void confirmationWaitsForAConcurrentApplication() {
        String id = requestErasure();
        AtomicReference<CompletableFuture<State>> confirming = new AtomicReference<>();
        keys.afterCreate.set(() -> keys.beforeErasedCheck.set(() -> {
            confirming.set(CompletableFuture.supplyAsync(
                    () -> engine.erasures().confirm(SECOND_OFFICER, id).state()));
            await(confirming.get());
        }));
        String later = submit("b");
        assertThatThrownBy(confirming.get()::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        NotPermitted.class,
                        rejection -> assertThat(rejection.details()).containsEntry("cases", later));
        assertThat(keys.delegate.find(FOUNDER.personId())).isPresent();
    }

    /** Waits long enough for an unblocked confirmation to finish. */
    private static void await(CompletableFuture<State> confirming) {
        try {
            confirming.get(500, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // expected: the confirmation is blocked
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
