package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.Map;
import java.util.Set;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.junit.jupiter.api.Test;

/** An analyst sees the problems in a business registration draft and navigates to the affected element. */
abstract class WorkbenchChecksTests extends WorkbenchIT.SharedApplication {

    @Test
    void eachFindingNamesItsElementAndLeadsToIt() {
        Engine engine = office.part(Engine.class);
        Drafts drafts = engine.workbench().drafts();
        Actor analyst = FiledCase.actor(office, "analyst");
        String id = drafts.begin(analyst, new Edition.Deployed("est", 1), "P01");
        Page page = office.person("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(Tab.CHECKS.address(id));
        page.locator(".checks").waitFor();
        assertThat(page.locator(".checks")).hasAttribute("data-found", "none");
        gallery.look(page, "checks-clean", "en");

        Edition.Drafted first = new Edition.Drafted(id, 1);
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
        gallery.look(page, "checks", "en");

        Page colleague = office.person("admin");
        colleague.navigate(page.url());
        assertThat(colleague.locator("[data-code='bpmn.boundary-host'] a")).hasText("逾期未补正");
        gallery.look(colleague, "checks", "zh-CN");

        misplaced.locator("a").click();
        page.waitForURL(url -> url.contains("workbench/edit") && url.contains("element=supplementExpired"));
    }
}
