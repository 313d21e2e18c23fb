package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.EnactmentOffice.EAST;
import static org.chancery.engine.EnactmentOffice.WEST;
import static org.chancery.engine.Legislature.COLLEAGUE;
import static org.chancery.engine.Legislature.GROUND;
import static org.chancery.engine.Legislature.keeping;
import static org.chancery.engine.Legislature.refuses;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Enactments.Proof;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.Enactments.Terms;
import org.chancery.ledger.Receipt;
import org.junit.jupiter.api.Test;

/** Tests when a release takes effect, and what can stop it before then. */
abstract class EffectiveDayChecks extends EnactmentChecks {

    EffectiveDayChecks(EnactmentOffice office) {
        super(office);
    }

    @Test
    void whatIsApprovedForMondayHoldsFromItsFirstMomentAndCasesKeepTheirVersion() {
        String draft = law.draft();
        String id = law.enact(draft, keeping(Optional.of(monday)));
        assertThat(law.drafts().draft(ANALYST, draft).state()).isEqualTo(Drafts.State.ENACTED);
        assertThat(enactments.pending(AUDITOR)).anyMatch(one -> one.id().equals(id));

        setClock(start(monday).minusMillis(1));
        String sunday = law.file(WEST);
        setClock(start(monday));
        String first = law.file(WEST);

        assertThat(Stream.of(sunday, first, law.file(EAST)))
                .map(number -> law.course(number).version())
                .containsExactly(1, 2, 2);
        assertThat(law.newest(draft).steps())
                .allMatch(step -> step.leaf().isPresent())
                .extracting(Step::state, Step::by)
                .containsExactly(
                        tuple(State.PROPOSED, ANALYST.personId()),
                        tuple(State.APPROVED, COLLEAGUE.personId()),
                        tuple(State.IN_FORCE, COLLEAGUE.personId()));
        String files = law.drafts().files(ANALYST, law.last(draft)).hash();
        assertThat(law.told("enactment-proposed", id))
                .singleElement()
                .asString()
                .contains(GROUND, files, monday.toString(), "\"actor\"");
        assertThat(law.told("enactment-in-force", id))
                .singleElement()
                .asString()
                .contains(files, "\"deployed\"", "\"actor\"");
    }

    @Test
    void aFilingThatBeganBeforeMidnightAndEndsAfterItHasTheNewVersion() {
        law.enact(law.draft(), keeping(Optional.of(monday)));
        setClock(start(monday).minusMillis(1));
        Map<String, Object> slow = new AbstractMap<>() {
            @Override
            public Set<Map.Entry<String, Object>> entrySet() {
                if (StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(at -> at.getClassName().endsWith(".FormInput")))) {
                    setClock(start(monday));
                }
                return Map.<String, Object>of("district", WEST).entrySet();
            }
        };

        String number = engine.shards().engine(Shards.MAIN).cases().start(FOUNDER, law.service(), slow, "slow");

        assertThat(law.course(number).version()).isEqualTo(2);
    }

    @Test
    void theModelOfAnyMomentIsProvedByTheRecordsOfItsDeploymentAndOfTheNext() throws InterruptedException {
        Instant founded = clock.instant();
        String draft = law.drafts().begin(ANALYST, new Edition.Deployed(law.service(), 1), "Other words");
        law.drafts().save(ANALYST, law.last(draft), Map.of(law.service() + "_en.properties", "title=New"), Set.of());
        law.enact(draft, keeping(Optional.of(monday)));
        setClock(start(monday).plusSeconds(3));
        office.until("it is in force without any filing", () -> law.version() == 2);

        Proof before =
                enactments.inForce(law.service(), start(monday).minusMillis(1)).orElseThrow();
        Proof after = enactments.inForce(law.service(), start(monday)).orElseThrow();
        assertThat(before.period().version().version()).isEqualTo(1);
        assertThat(before.period().until()).hasValue(start(monday));
        assertThat(before.successor().map(Receipt::index))
                .isEqualTo(after.deployment().map(Receipt::index))
                .isEqualTo(law.newest(draft).steps().getLast().leaf());
        assertThat(after.successor()).isEmpty();
        assertThat(after.period().enactment().orElseThrow().ground()).isEqualTo(GROUND);
        assertThat(after.files()).containsValue(ModelFiles.hash("title=New"));
        assertThat(law.told("enactment-in-force", law.newest(draft).id()).getFirst())
                .contains(after.files().values());
        assertThat(enactments.inForce(law.service(), founded.minusSeconds(2))).isEmpty();
        assertThat(enactments.inForce(law.service(), clock.instant().plusSeconds(1)))
                .isEmpty();
    }

    @Test
    void aNewServiceAndANewFormTakeTheFirstFilingOfTheirDay() {
        Legislature fresh = new Legislature(engine, law.service() + "fresh");
        Map<String, String> files = Legislature.files(fresh.service()).texts();
        fresh.enact(law.drafts().create(ANALYST, fresh.service(), "New", files), keeping(Optional.of(monday)));
        String draft = law.draft();
        String form = files.get("apply.form").replace("[", "[{\"type\":\"textfield\",\"key\":\"note\"},");
        law.drafts().save(ANALYST, law.last(draft), Map.of("apply.form", form), Set.of());
        law.enact(draft, keeping(Optional.of(monday.plusDays(1))));

        setClock(start(monday));
        String first =
                Moving.file(engine.shards().engine(Shards.MAIN), FOUNDER, fresh.service(), Map.of("district", WEST));
        assertThat(fresh.course(first).version()).isEqualTo(1);
        setClock(start(monday.plusDays(1)));
        String number = Moving.file(engine, FOUNDER, law.service(), Map.of("district", WEST, "note", "New"));
        assertThat(law.course(number).version()).isEqualTo(2);
    }

    @Test
    void nothingComesIntoForceForThePast() {
        String draft = law.draft();
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        refuses("enactment.effective-day", () -> law.propose(draft, keeping(Optional.of(today))));
        refuses(
                "enactment.cut-over-day",
                () -> law.propose(
                        draft, new Terms(GROUND, Optional.of(monday), Rule.CUT_OVER, Optional.of(monday), Map.of())));
        String id = law.propose(draft, keeping(Optional.of(monday)));

        setClock(start(monday));

        refuses("enactment.date-passed", () -> enactments.approve(COLLEAGUE, id));
        enactments.sendBack(COLLEAGUE, id, "It is too late for this");
        assertThat(law.newest(draft).steps().getLast())
                .extracting(Step::state, Step::reason)
                .containsExactly(State.RETURNED, "It is too late for this");
    }

    @Test
    void onePersonStopsWhatIsApprovedUntilItsDate() {
        String draft = law.draft();
        enactments.revoke(ANALYST, law.enact(draft, keeping(Optional.of(monday))), "The council has put it off");
        String again = law.enact(draft, keeping(Optional.of(monday.plusDays(1))));

        setClock(start(monday));
        assertThat(law.course(law.file(WEST)).version()).isEqualTo(1);

        setClock(start(monday.plusDays(1)));
        assertThatThrownBy(() -> enactments.revoke(ANALYST, again, "The council has put it off"))
                .hasMessageMatching("enactment.(date-come|decided)");
        assertThat(law.course(law.file(WEST)).version()).isEqualTo(2);
    }

    @Test
    void whatCannotBeDeployedOnItsDateIsRecordedOnceAndTheOldVersionGoesOn() {
        String draft = law.draft();
        Map<String, String> both =
                Map.of("x.bpmn", Legislature.files("shared").texts().get("permit.bpmn"));
        law.drafts().save(ANALYST, law.last(draft), both, Set.of());
        String id = law.enact(draft, keeping(Optional.of(monday)));
        new Legislature(engine, "shared").founded();

        setClock(start(monday));

        assertThat(Stream.of(law.file(WEST), law.file(WEST)))
                .allMatch(number -> law.course(number).version() == 1);
        assertThat(law.told("enactment-failed", id)).singleElement().asString().contains("enactment.foreign");
        assertThat(law.drafts().draft(ANALYST, draft).state()).isEqualTo(Drafts.State.OPEN);
        assertThat(enactments.pending(ANALYST)).anyMatch(one -> one.id().equals(id) && one.state() == State.FAILED);
    }
}
