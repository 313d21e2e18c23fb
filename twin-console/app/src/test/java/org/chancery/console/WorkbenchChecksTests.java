package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.Map;
import java.util.Set;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.junit.jupiter.api.Test;

/** An analyst sees the problems in a business registration draft and navigates to the affected element. */
abstract class WorkbenchChecksTests extends WorkbenchIT.SharedApplication {

    @Test
    void eachFindingNamesItsElementAndLeadsToIt() {
        Engine engine = console.bean(Engine.class);
        DraftService drafts = engine.service(DraftService.class);
        Actor analyst = RegistrationCaseFixture.actor(console, "analyst");
        String id = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Reform");
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.CHECKS.url(id));
        page.locator(".checks").waitFor();
        assertThat(page.locator(".checks")).hasAttribute("data-found", "none");
        screens.check(page, "checks-clean", "en");

        ModelRevisionRef.DraftRevision first = new ModelRevisionRef.DraftRevision(id, 1);
        String broken = drafts.files(analyst, first)
                .texts()
                .get("est.bpmn")
                .replace("registrarDecision = \"grant\"", "registrarDecision is \"grant\"")
                .replace("formRef=\"est-review\"", "formRef=\"review\"")
                .replace("attachedToRef=\"supplement\"", "attachedToRef=\"checked\"");
        drafts.save(analyst, first, Map.of("est.bpmn", broken, "extra.form", "[]"), Set.of());
        Locator misplaced = page.locator("[data-code='bpmn.boundary-host']");
        misplaced.waitFor(); // the open page updates when the draft changes
        assertThat(misplaced).containsText("Drop it on the border of a task");
        assertThat(page.locator("[data-code='unrunnable.feel'] a")).containsText("→");
        assertThat(page.locator("[data-code='advice.no-default']")).hasAttribute("data-kind", "WARNING");
        assertThat(page.locator(".checks h2")).hasCount(2);
        screens.check(page, "checks", "en");

        Page colleague = console.openAs("admin");
        colleague.navigate(page.url());
        assertThat(colleague.locator("[data-code='bpmn.boundary-host'] a")).hasText("逾期未补正");
        screens.check(colleague, "checks", "zh-CN");

        misplaced.locator("a").click();
        page.waitForURL(url -> url.contains("workbench/edit") && url.contains("element=supplementExpired"));
    }
}
