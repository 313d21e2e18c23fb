package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.WorkbenchServices;
import org.junit.jupiter.api.Test;

/** Tests a business registration draft's changes: as text, side by side, and through a shared link. */
abstract class WorkbenchChangesTests extends WorkbenchIT.SharedApplication {

    private static final String IN_SYNC = """
            (wider) => {
              const [one, other] = [...document.querySelectorAll('chancery-diagram')]
                  .map(({ viewer }) => viewer.get('canvas').viewbox());
              return one.width > wider && Math.abs(one.width - other.width) + Math.abs(one.x - other.x) < 5;
            }""";

    @Test
    void analystSeesEachChangeAndAnAuditorTheSameByItsLink() {
        Engine engine = console.bean(Engine.class);
        WorkbenchServices workbench = WorkbenchServices.of(engine);
        Actor analyst = RegistrationCaseFixture.actor(console, "analyst");
        String draft =
                workbench.drafts().createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "2027");
        ModelRevisionRef.DraftRevision first = new ModelRevisionRef.DraftRevision(draft, 1);
        ModelFiles base = workbench.drafts().files(analyst, first);
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("workbench/changes?draft=" + draft);
        assertThat(page.locator(".change-list")).containsText("Nothing differs");

        workbench.drafts().save(analyst, first, changedFiles(base), Set.of());
        assertThat(page.locator(".change-list > ol > li")).containsText(new String[] {
            "department: was “bank”, is “tax”",
            "“Invoice quota”, row 4, Maximum invoices per month: was 50, is 80.",
            "maximum length: was “120”, is “80”",
            "task listener on “create”: was not set",
            "The decision step “Invoice quota” was moved",
            "text “title”"
        });
        assertThat(page.locator("[data-filter='']")).hasText("All changes: 6");
        page.locator(".side-after[data-ready]").waitFor();
        screens.check(page, "changes-process", "en");

        sentence(page, "row 4").press("Enter");
        assertThat(page.locator(".side-pair td[data-tone] code")).hasText(new String[] {"50", "80"});
        screens.check(page, "changes-table", "en");
        sentence(page, "maximum length").click();
        assertThat(page.locator(".side-after .tone-changed.is-sought")).containsText("maxLength 80");
        screens.check(page, "changes-form", "en");
        checkDiagramsStayInSync(page);

        page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        page.locator("#copy-link").click();
        assertThat(page.locator(".edition-sharing [role=status]")).hasText("Copied.");
        String link = (String) page.evaluate("navigator.clipboard.readText()");
        workbench.drafts().restore(analyst, first);
        assertThat(page.locator(".change-list")).containsText("Nothing differs");

        checkSharedLink(console.openAs("auditor"), link);
        assertThatThrownBy(() ->
                        workbench.diffs().compare(RegistrationCaseFixture.actor(console, "registrar"), base, base))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    private static void checkDiagramsStayInSync(Page page) {
        sentence(page, "was moved").click();
        Locator moved = page.locator(".side-after .djs-shape[data-element-id=invoiceQuota]");
        assertThat(moved).containsClass("tone-changed is-sought");
        assertThat(moved).isInViewport();
        Object width = page.evaluate("document.querySelector('chancery-diagram').viewer.get('canvas').viewbox().width");
        page.locator(".side-before .diagram-buttons button").nth(1).click();
        page.waitForFunction(IN_SYNC, ((Number) width).doubleValue() * 1.2);

        page.locator(".side-after [data-container-id=check] .bjs-drilldown").press("Enter");
        assertThat(page.locator(".side-before .djs-shape[data-element-id=checkName]"))
                .isVisible();
        sentence(page, "was moved").click();
        assertThat(page.locator(".side-before .djs-shape[data-element-id=invoiceQuota]"))
                .isVisible();
    }

    private void checkSharedLink(Page page, String link) {
        page.navigate(link);
        assertThat(page.locator(".change-list > ol > li")).hasCount(6);
        page.locator("[data-filter=COSMETIC]").click();
        assertThat(page.locator(".change-list > ol > li")).hasCount(1);
        assertThat(page.locator(".side-after ins")).containsText("Found");
        screens.check(page, "compare", "zh-CN");

        page.locator("#compare-after").selectOption("est:1");
        page.locator("#compare").click();
        assertThat(page.locator(".change-list")).containsText("两者没有区别");
    }

    private static Locator sentence(Page page, String text) {
        return page.locator(".change-sentence", new Page.LocatorOptions().setHasText(text));
    }

    private static Map<String, String> changedFiles(ModelFiles base) {
        Map<String, String> files = base.texts();
        String process = files.get("est.bpmn")
                .replaceFirst("candidateGroups=\"bank\"", "candidateGroups=\"tax\"")
                .replace("\"branches\" targetRef=\"invoiceQuota\"", "\"branches\" targetRef=\"tax\"")
                .replace("\"invoiceQuota\" targetRef=\"tax\"", "\"invoiceQuota\" targetRef=\"taxDecided\"")
                .replace("\"tax\" targetRef=\"taxDecided\"", "\"tax\" targetRef=\"invoiceQuota\"")
                .replaceFirst(
                        "(?s)(<bpmn:userTask id=\"seal\".*?<bpmn:extensionElements>)",
                        "$1<camunda:taskListener event=\"create\" expression=\"x\" />");
        return Map.of(
                "est.bpmn",
                process,
                "est-invoice-quota.dmn",
                files.get("est-invoice-quota.dmn")
                        .replace("<text>50</text></outputEntry>\n        <o", "<text>80</text></outputEntry><o"),
                "est-start.form",
                files.get("est-start.form").replaceFirst("\"maxLength\": 120", "\"maxLength\": 80"),
                "est_en.properties",
                files.get("est_en.properties").replaceFirst("(?m)^title=.*", "title=Found"));
    }
}
