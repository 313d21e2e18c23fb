package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.junit.jupiter.api.Test;

/** Tests task and case search, including visibility. */
abstract class SearchChecks extends AbstractInboxChecks {

    SearchChecks(InboxNodeFixture fixture) {
        super(fixture);
    }

    @Test
    void searchFindsWhatTheTasksFormShowsAndNothingElse() {
        String number = submit(
                "17",
                "天山乳业",
                Map.of(
                        "address",
                        "示范路88号",
                        "citizen",
                        "430102198809120125",
                        "holders",
                        List.of(Map.of("name", "阿依古丽"))));
        submit("17", "other", Map.of("address", "别处"));
        String task = InboxPermitFixture.task(engine(), AMR_LI, number);
        Filter here = ALL.withJurisdiction("17");
        for (String typed : List.of(
                " " + number.toLowerCase(Locale.ROOT).replace("-", " - ") + "\u200b\n",
                " " + task + "\u00a0",
                "乳业",
                "示范路８８",
                "430102 19880912 0125",
                "阿依古丽")) {
            assertThat(titles(AMR_LI, here.withSearch(typed))).as(typed).containsExactly("天山乳业");
        }
        assertThat(titles(AMR_LI, here.withSearch("43010219880912"))).isEmpty();

        engine().tasks().complete(AMR_LI, task, Map.of("licence", "91650100MA7WK3TX0N", "doubt", "shady"));
        assertThat(titles(AMR_LI, here.withSearch(number))).isEmpty();
        assertThat(titles(TAX_ZHAO, here.withSearch("9165 0100 ma7w"))).containsExactly("天山乳业");
        for (String hidden : List.of("430102198809120125", "阿依古丽", "shady")) {
            assertThat(titles(TAX_ZHAO, here.withSearch(hidden))).as(hidden).isEmpty();
        }
    }

    private List<String> cases(Actor actor, String search) {
        return inboxes().searchCases(actor, search).stream()
                .map(CaseService.Summary::number)
                .toList();
    }

    @Test
    void searchFindsOtherAndClosedCasesForAuthorisedUsers() {
        String number = submit("31", "博格达 Mills", Map.of("address", "友好路7号", "citizen", "110101198001010010"));
        String task = InboxPermitFixture.task(engine(), AMR_LI, number);
        assertThat(cases(AMR_LI, "友好路7号")).containsExactly(number);
        for (String typed : List.of(number, task, "友好路7号")) {
            assertThat(cases(TAX_ZHAO, typed)).as("before it has come to them").isEmpty();
        }

        engine().tasks().complete(AMR_LI, task, Map.of("licence", "91650100MA7WK3TX1R", "doubt", "forged lease"));
        assertThat(cases(AMR_LI, number)).containsExactly(number);
        engine().tasks().complete(TAX_ZHAO, InboxPermitFixture.task(engine(), TAX_ZHAO, number), Map.of());

        assertThat(engine().cases().view(AMR_LI, number).summary().ended()).isPresent();
        for (String typed : List.of(
                " " + number.toLowerCase(Locale.ROOT).replace("-", "") + "\u200b\n",
                " " + task + "\u00a0",
                "博格达mills",
                "友好路７号",
                "9165 0100 ma7w k3tx 1r")) {
            assertThat(cases(AMR_LI, typed)).as(typed).containsExactly(number);
            assertThat(cases(TAX_ZHAO, typed)).as(typed).containsExactly(number);
        }
        assertThat(cases(AMR_LI, "forged lease")).containsExactly(number);
        assertThat(cases(TAX_ZHAO, "forged lease")).as("another department's").isEmpty();
        assertThat(cases(AMR_LI, "110101198001010010")).as("personal").isEmpty();
        assertThat(cases(AMR_LI, " - ")).isEmpty();
    }

    @Test
    void caseIsFoundByItsCurrentValues() {
        String number = submit("32", "moved", Map.of("address", "旧街1号"));
        String root = operaton()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        String far = "新街".repeat(400);

        operaton().getRuntimeService().setVariable(root, "address", far);
        assertThat(cases(AMR_LI, "旧街1号")).isEmpty();
        assertThat(cases(AMR_LI, far)).containsExactly(number);

        operaton().getRuntimeService().setVariable(root, "address", null);
        assertThat(cases(AMR_LI, far)).isEmpty();
        assertThat(cases(AMR_LI, root)).containsExactly(number);
    }

    @Test
    void erasedPersonIsNoLongerFound() {
        String erased = submit("18", "erased", Map.of("citizen", CITIZEN));
        String keyless = submit("18", "keyless", Map.of("citizen", CITIZEN));
        submit("18", "kept", Map.of("citizen", CITIZEN));
        Filter search = ALL.withSearch(CITIZEN.toLowerCase(Locale.ROOT));
        assertThat(titles(AMR_LI, search)).containsExactly("erased", "keyless", "kept");

        ErasureService erasures = engine().erasures();
        erasures.confirm(
                SECOND_OFFICER,
                erasures.request(OFFICER, erased, citizen(erased), ErasureService.LegalBasis.COURT_ORDER, true));
        assertThat(titles(AMR_LI, search)).containsExactly("keyless", "kept");

        // A key is destroyed before its erasure is recorded.
        erasures.request(OFFICER, keyless, citizen(keyless), ErasureService.LegalBasis.COURT_ORDER, true);
        assertThat(titles(AMR_LI, search)).containsExactly("keyless", "kept");
        fixture.node.keys.erase(citizen(keyless));
        assertThat(titles(AMR_LI, search)).containsExactly("kept");
        erasures.confirm(SECOND_OFFICER, erasures.list(OFFICER).getFirst().id());
    }

    private String citizen(String number) {
        return engine().erasures().dataSubjects(OFFICER, number).stream()
                .filter(person -> !person.applicant())
                .findFirst()
                .orElseThrow()
                .id();
    }
}
