package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.api.workbench.ScenarioService.Part;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An analyst runs, writes and records scenarios for a business registration draft. */
abstract class WorkbenchScenariosTests extends WorkbenchIT.SharedApplication {

    private final Actor analyst = RegistrationCaseFixture.actor(console, "analyst");
    private final DraftService drafts = console.bean(Engine.class).service(DraftService.class);

    private String draft;

    /** Keeps only two bundled scenarios; the full set is tested without a browser. */
    @BeforeEach
    void createDraft() {
        draft = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Reform");
        Set<String> others =
                new HashSet<>(files().filterBySuffix(ModelFiles.SCENARIO).keySet());
        others.removeAll(Set.of("usual.scenario", "bank-rejects.scenario", "barred.scenario"));
        drafts.save(analyst, drafts.get(analyst, draft).latestRevision(), Map.of(), others);
    }

    private ModelFiles files() {
        return drafts.files(analyst, drafts.get(analyst, draft).latestRevision());
    }

    @Test
    void scenariosAreWrittenAndRunAndWhatTheyReachIsShown() {
        Page page = console.openAs("analyst");
        page.navigate(DraftTab.SCENARIOS.url(draft));
        page.locator("#run-all").click();
        assertThat(page.locator(".scenario-summary")).containsText("2 个场景中 2 个通过");
        ScenarioService.Report report =
                console.bean(Engine.class).service(ScenarioService.class).run(analyst, files());
        assertShown(page, report.reached());

        page.locator("#scenario-name").fill("次日");
        page.locator("#scenario-add").click();
        assertThat(page.locator(".scenario-text h2")).hasText("次日");
        page.locator("#scenario-text").fill("现在是 2026-11-23 09:00\n申请人照常申请\n承诺期限是 2026-11-25 下班\n");
        page.locator("#run-one").click();
        assertThat(page.locator(".scenario-failure"))
                .containsText(Pattern.compile("第 3 行未通过.*预期：2026-11-25 18:00。实际：2026-11-24 18:00"));
        assertThat(page.locator(".scenario-summary")).containsText("3 个场景中 2 个通过");
        page.locator(".scenario-failure .link").click();
        page.waitForFunction("document.activeElement.id === 'scenario-text' && `${getSelection()}`.startsWith('承诺期限')");
        assertThat(page.locator(".cm-lintRange-error")).hasText("承诺期限是 2026-11-25 下班");
        page.locator(".scenario-help summary").click();
        screens.check(page, "scenarios", "zh-CN");

        page.locator("#coverage chancery-diagram").first().evaluate("diagram => diagram.dataset.replaced = ''");
        page.locator("#coverage-of").selectOption("barred.scenario");
        assertThat(page.locator("#coverage [data-replaced]")).hasCount(0);
        assertShown(page, report.results().getLast().reached());
        page.locator("#scenario-remove").click();
        assertThat(page.locator("[data-scenario]")).hasCount(3);
        assertThat(files().texts()).doesNotContainKey("次日.scenario");
    }

    @Test
    void editorCompletesStepsMarksUnknownSentencesAndLetsTabLeave() {
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.SCENARIOS.url(draft, "file", "barred.scenario"));
        Locator text = page.locator("#scenario-text");

        text.fill("nonsense\n");
        text.pressSequentially("amr does regis");
        page.getByRole(AriaRole.OPTION)
                .filter(new Locator.FilterOptions().setHasText("Examine the registration"))
                .click();
        assertThat(page.locator(".cm-lintRange-error")).hasText("nonsense");
        page.keyboard().press("Tab");

        assertThat(page.locator("#run-one")).isFocused();
        Awaitility.await().until(() -> files().texts().get("barred.scenario").equals("nonsense\namr does register"));
    }

    private static void assertShown(Page page, ScenarioService.Coverage reached) {
        Locator drawn = page.locator("#coverage .is-passed[data-element-id]");
        Awaitility.await().pollInSameThread().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            List<String> shown = new ArrayList<>(ids(drawn, "data-element-id"));
            for (String subprocess : List.of("check", "issue", "updateResults")) {
                page.locator("#coverage [data-container-id=" + subprocess + "] .bjs-drilldown")
                        .dispatchEvent("click");
                shown.addAll(ids(drawn, "data-element-id"));
                page.locator("#coverage a.bjs-crumb").first().dispatchEvent("click");
            }
            assertThat(shown)
                    .containsExactlyInAnyOrderElementsOf(
                            reached.forFile("est.bpmn").ids());
        });
        assertThat(ids(page.locator("#coverage tr[data-tone=good]"), "data-rule"))
                .isNotEmpty()
                .isEqualTo(reached.parts().stream()
                        .filter(part -> part.kind() == Part.Kind.RULE)
                        .map(Part::id)
                        .sorted()
                        .toList());
    }

    private static List<String> ids(Locator marked, String attribute) {
        return ((List<?>) marked.evaluateAll("(all, name) => all.map((one) => one.getAttribute(name))", attribute))
                .stream().map(Object::toString).sorted().toList();
    }

    @Test
    void typedTextSurvivesWhenTheFormIsRedrawn() {
        Page page = console.openAs("analyst");
        page.navigate(DraftTab.SCENARIOS.url(draft));
        page.locator("#record").click();
        Locator citizen = page.locator("#recorder chancery-form input[id*=c-legalRepId]");
        assertThat(citizen).hasValue("430102198809120125");

        Object value = citizen.evaluate("""
                async (input) => {
                  input.value = '4301';
                  input.dispatchEvent(new Event('input', { bubbles: true }));
                  input.closest('chancery-form').mark('{"legalRepId": ["from the server"]}');
                  while (!document.body.textContent.includes('from the server')) await new Promise(requestAnimationFrame);
                  return input.value;
                }""");

        assertThat(value).isEqualTo("4301");
    }

    private static void choosePdf(Page page, String key) {
        page.locator("#recorder input[id*=c-" + key + "]")
                .setInputFiles(
                        new FilePayload(key + ".pdf", "application/pdf", "%PDF-1.7".getBytes(StandardCharsets.UTF_8)));
    }

    private static void continueTo(Page page, int step) {
        Locator position = page.locator(".step-head .caption");
        while (!position.textContent().startsWith("Step " + step)) {
            String before = position.textContent();
            page.locator(".form-panel > .primary").click();
            assertThat(position).not().hasText(before);
        }
    }

    @Test
    void draftIsTriedInEachRoleAndSavedAsAScenario() {
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.SCENARIOS.url(draft));
        page.locator("#try-draft").click();
        Locator text = page.locator("#record-text");
        page.locator("#record-until").fill("2026-11-23T08:30"); // not the fixture's time, which the text starts with
        page.locator("#record-wait").click();
        assertThat(text).containsText("it is 2026-11-23 08:30");
        assertThat(page.locator("#recorder chancery-form input").first()).hasValue("乌鲁木齐云杉软件有限公司");
        Locator citizen = page.locator("#recorder chancery-form input[id*=c-legalRepId]");
        continueTo(page, 3);
        choosePdf(page, "premisesProof");
        continueTo(page, 4);
        citizen.fill("430102198809120126");
        continueTo(page, 7);
        choosePdf(page, "articles");
        continueTo(page, 8);
        page.locator(".form-panel > .primary").click();
        assertThat(page.locator("#recorder .error-summary li")).hasCount(1); // only the engine knows the check digit
        citizen.fill("430102198809120125");
        continueTo(page, 8);
        page.locator(".form-panel > .primary").click();
        assertThat(text).containsText("promised by 2026-11-24 18:00");
        assertThat(page.locator(".trial-screen .case-head")).containsText("乌鲁木齐云杉软件有限公司");
        screens.check(page, "trial-applicant", "en");

        page.locator("#record-timer").click();
        assertThat(text).containsText("markPromised");
        page.locator("#record-back").click();
        assertThat(text).not().containsText("markPromised");
        page.locator("[data-role=amr]").click();
        assertThat(page.locator(".trial-screen .task-summary")).containsText("430102198809120125");
        screens.check(page, "trial-clerk", "en");
        page.locator("#recorder chancery-form input[type=radio]:enabled")
                .first()
                .check();
        page.locator(".form-panel > .primary").click();
        assertThat(page.locator("[data-role=tax]")).containsText("1 to do");
        page.locator("[data-role='']").click();
        page.locator("[data-document=business-licence]").click();
        assertThat(page.locator(".trial-pages img")).hasCount(1);
        assertThat(page.locator("#recorder .is-token")).not().hasCount(0);
        screens.check(page, "scenario-recorder", "en");

        page.locator("#record-name").fill("registered");
        page.locator("#record-save").click();
        assertThat(page.locator("[data-scenario=registered]")).containsText("Passed");
        assertThat(files().texts().get("registered.scenario"))
                .contains("amr does register\n    registrarDecision = grant\n")
                .contains("est-invoice-quota decided by row small-low", "open: bank hpf hrss nhsa seal tax");
        assertThat(console.bean(Engine.class).cases().list(RegistrationCaseFixture.actor(console, "auditor"), "", 0, 1))
                .isEmpty();
    }
}
