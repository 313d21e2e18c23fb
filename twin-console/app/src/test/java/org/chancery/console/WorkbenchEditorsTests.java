package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** An analyst edits a threshold, a form and a text of business registration; a colleague has a read-only view. */
abstract class WorkbenchEditorsTests extends WorkbenchIT.SharedApplication {

    private static final String TABLE = "est-invoice-quota.dmn";
    private static final String FORM = "est-start.form";
    private static final String ENGLISH = "est_en.properties";
    private static final String CHINESE = "est_zh_CN.properties";

    private DraftService drafts;
    private Actor analyst;
    private String id;

    @Test
    void onlyChangesAreSaved() {
        Engine engine = console.bean(Engine.class);
        drafts = engine.service(DraftService.class);
        analyst = RegistrationCaseFixture.actor(console, "analyst");
        id = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Reform");
        ModelFiles initial = files();
        Page page = console.openAs("analyst", "zh-CN", ColorScheme.LIGHT, 1280, 800);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));

        page.navigate(DraftTab.EDIT.url(id, "file", FORM));
        DraftEditorPage.awaitEditor(page, FORM);
        DraftEditorPage.open(page, ENGLISH);
        DraftEditorPage.open(page, TABLE);
        assertThat(drafts.get(analyst, id).latestRevision())
                .as("looking changes nothing")
                .isEqualTo(new ModelRevisionRef.DraftRevision(id, 1));

        moveThreshold(page);
        addField(page, initial);
        translate(page);
        checkReadOnlyView(console.openAs("admin", "en", ColorScheme.LIGHT, 1280, 800));

        ModelCheckService.Result checked =
                engine.service(ModelCheckService.class).check(analyst, files());
        assertThat(List.of(checked.errors(), checked.warnings(), checked.exceptions()))
                .allMatch(List::isEmpty);
        assertThat(checked.publications())
                .map(finding -> finding.resource())
                .containsExactlyInAnyOrder("banks.register", "districts.register", "streets.register");
        String origin = page.url().substring(0, page.url().indexOf("/workbench"));
        assertThat(requests).allMatch(url -> url.startsWith(origin) || url.startsWith("data:"));
    }

    @Test
    void typedFeelKeepsItsOrderAndCanBeSelected() {
        Page page = openNewDraft(TABLE);
        Locator cell = page.locator("td[data-element-id='general-low-risk']");
        for (String feel : List.of("< 20", "[0..20)")) {
            cell.click();
            page.keyboard().press("Control+a");
            page.keyboard().type(feel, new Keyboard.TypeOptions().setDelay(60));
            assertThat(cell.locator(".cm-content")).hasText(feel);
            page.keyboard().press("Enter");
        }
        page.locator("th.input-cell").first().dblclick();
        Locator expression = page.locator(".input-edit .cm-content");
        expression.click();
        page.keyboard().press("Control+a");
        page.keyboard().type("weight", new Keyboard.TypeOptions().setDelay(60));
        assertThat(expression).hasText("weight");
        page.locator(".input-edit .dms-input-label").click();
        page.keyboard().press("Control+a");
        page.keyboard().type("In kg", new Keyboard.TypeOptions().setDelay(60));
        screens.screenshot(page, "edit-column-en");
        page.locator(".file-bar").click();
        DraftEditorPage.open(page, FORM);
        assertThat(files().texts().get(TABLE)).contains(">[0..20)<", ">weight<", "label=\"In kg\"");
    }

    @Test
    void optionsReuseExistingLabelsAndLeaveNoUnusedOnes() {
        Page page = openNewDraft(FORM);
        page.locator("[data-add='radio']").click();
        type(page, "#field-key", "action");
        type(page, "#field-option-0", "new");
        type(page, "#field-option-0-en", "New licence");
        page.locator("#field-option-add").click();
        type(page, "#field-option-1", "renew");
        type(page, "#field-option-1-en", "Renew");
        page.locator("#field-option-add").click();

        DraftEditorPage.open(page, "est-register.form");
        page.locator("[data-add='radio']").click();
        type(page, "#field-option-0", "new");
        type(page, "#field-key", "action");
        assertThat(page.locator("#field-option-0-en")).hasValue("New licence");
        page.locator("#field-option-add").click();
        type(page, "#field-option-1", "renew");
        assertThat(page.locator("#field-option-1-en")).hasValue("Renew");

        DraftEditorPage.open(page, FORM);
        assertThat(files().texts().get(ENGLISH)).contains("option.action.option3=");
        page.locator(".form-canvas .fjs-element:has(> .fjs-form-field-radio)")
                .last()
                .click();
        type(page, "#field-option-1", "extend");
        type(page, "#field-option-2", "revoke");
        DraftEditorPage.open(page, TABLE);
        assertThat(files().texts().get(ENGLISH).lines().filter(line -> line.startsWith("option.action.")))
                .containsExactlyInAnyOrder(
                        "option.action.new=New licence",
                        "option.action.renew=Renew",
                        "option.action.extend=Renew",
                        "option.action.revoke=New option");
    }

    @Test
    void newTablesReadAFieldOfTheApplication() {
        Page page = openNewDraft(FORM);
        addFile(page, "DECISION", "district");
        assertThat(files().texts().get("district.dmn")).contains("typeRef=\"string\"><text>companyName</text>");
        addFile(page, "FEE", "fee");
        assertThat(files().texts().get("fee.dmn")).contains("typeRef=\"number\"><text>staffExpected</text>");
        assertThat(page.locator(".tjs-table tbody tr")).hasCount(2);
        assertThat(page.locator("#edit-findings > summary")).containsText("nothing found");
        screens.screenshot(page, "fee-table-en");
    }

    @Test
    void lookUpsConditionsDateRulesAndSectionsAreChosenFromLists() {
        Page page = openNewDraft("est-register.form");

        page.locator("[data-add='textfield']").click();
        page.locator("#field-lookup").selectOption("companies");
        page.locator("#field-prefill-add").click();
        page.locator("#field-prefill-0-0").selectOption("registrarNote");
        page.locator("#field-prefill-0-1").fill("companyName");
        page.locator("#field-shown-if").selectOption("registrarDecision != \"grant\"");
        page.locator("#field-warnIf").fill("true");
        page.locator("#field-warning-en").fill("Look twice");
        screens.check(page, "edit-lookup", "en");
        page.locator("[data-add='datetime']").click();
        page.locator("#field-minDaysAhead").fill("0");
        page.locator("[data-add='group']").click();
        page.locator("#field-include").selectOption("est-start");
        assertThat(page.locator(".form-properties")).containsText("Includes: ");
        DraftEditorPage.open(page, "pack.json");

        assertThat(files().texts().get("est-register.form"))
                .contains("\"lookup\": \"companies\"", "\"prefill\": \"registrarNote=companyName\"")
                .contains("\"hide\": \"=registrarDecision != \\\"grant\\\"\"", "\"minDaysAhead\": \"0\"")
                .contains("\"include\": \"est-start\"")
                .doesNotContain("\"warning\"");
        assertThat(files().texts().get(ENGLISH)).containsPattern("\nwarning\\.\\w+=Look twice\n");
        assertThat(page.locator("#setting-process")).hasValue("est");
        screens.screenshot(page, "edit-manifest-en");
    }

    private static void addFile(Page page, String kind, String name) {
        page.locator("#edit-add summary").click();
        page.locator("#new-kind").selectOption(kind);
        page.locator("#new-name").fill(name);
        page.locator("#add-file").click();
        DraftEditorPage.awaitEditor(page, name + ".dmn");
    }

    private Page openNewDraft(String file) {
        drafts = console.bean(Engine.class).service(DraftService.class);
        analyst = RegistrationCaseFixture.actor(console, "analyst");
        id = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Typing");
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.EDIT.url(id, "file", file));
        DraftEditorPage.awaitEditor(page, file);
        return page;
    }

    private static void type(Page page, String input, String text) {
        page.locator(input).press("Control+a");
        page.keyboard().type(text);
        page.keyboard().press("Tab");
    }

    private void moveThreshold(Page page) {
        DraftEditorPage.typeIntoCell(page, "general-low-risk", "< 50");
        assertThat(page.locator("td.rule-index[data-row-id='general-medium']")).hasAttribute("data-mark", "ERROR");
        page.locator("td.rule-index[data-row-id='general-medium']").click();
        assertThat(page.locator(".file-said"))
                .containsText("第 1 行和第 2 行同时匹配 taxpayerClass = \"general\", riskScore = 40");
        screens.check(page, "edit-decision", "zh-CN");

        DraftEditorPage.typeIntoCell(page, "general-medium-risk", "[50..70)");
        DraftEditorPage.open(page, FORM); // switching immediately must flush the pending edit first
        assertThat(files().texts().get(TABLE)).contains("&lt; 50", "[50..70)", "camunda:historyTimeToLive=\"P3650D\"");
    }

    private void addField(Page page, ModelFiles initial) {
        DraftEditorPage.addField(page, "c-address", "website", "企业网站", "Website");
        screens.check(page, "edit-form", "zh-CN");
        page.locator("[data-view='preview']").click();
        assertThat(page.locator(".form-preview").getByLabel("企业网站")).isEditable();
        DraftEditorPage.open(page, ENGLISH);

        JsonNode form = JsonMapper.shared().readTree(files().texts().get(FORM));
        ArrayNode office = (ArrayNode) form.at("/components/2/components");
        JsonNode added = office.remove(2); // after the district and the address
        assertThat(added.path("key").asString()).isEqualTo("website");
        assertThat(added.at("/properties/privacy").asString()).isEqualTo("public");
        assertThat(form.toString())
                .isEqualTo(
                        JsonMapper.shared().readTree(initial.texts().get(FORM)).toString());
        assertThat(files().texts().get(ENGLISH).split("field.website=Website\n"))
                .hasSize(2)
                .satisfies(around -> assertThat(String.join("", around))
                        .isEqualTo(initial.texts().get(ENGLISH)));
        assertThat(files().texts().get(CHINESE)).contains("\nfield.website=企业网站\n");
    }

    private void translate(Page page) {
        page.locator("#texts-new").fill("help.website");
        page.locator("#texts-add").click();
        page.keyboard().insertText("没有可不填");
        page.locator("#texts-search").fill("");
        page.locator("#texts-missing").check();
        assertThat(page.locator(".texts-sheet tbody th")).hasText(new String[] {"help.website"});
        screens.check(page, "edit-texts", "zh-CN");
        withServerUnreachable(page, () -> {
            page.locator("[data-key='help.website'] [lang='en']").fill("If it has one");
            page.keyboard().press("Control+s");
            assertThat(page.locator("#save-state .saving")).isVisible();
        });
        DraftEditorPage.open(page, TABLE);
        assertThat(files().texts().get(ENGLISH)).contains("\nhelp.website=If it has one\n");
        assertThat(files().texts().get(CHINESE)).contains("\nhelp.website=没有可不填\n");
    }

    private static void withServerUnreachable(Page page, Runnable action) {
        List<Route> held = new ArrayList<>();
        AtomicBoolean holding = new AtomicBoolean(true);
        page.route(url -> url.contains("v-r=uidl"), request -> {
            if (holding.get()) {
                held.add(request);
            } else {
                request.resume();
            }
        });
        action.run();
        page.waitForCondition(() -> !held.isEmpty());
        holding.set(false);
        held.forEach(Route::resume);
    }

    private void checkReadOnlyView(Page colleague) {
        colleague.navigate(DraftTab.EDIT.url(id, "file", TABLE, "element", "risk-no-staff"));
        assertThat(colleague.locator("tr[data-chosen]")).containsText("无用工计划");
        assertThat(colleague.locator(".decision-canvas [contenteditable]")).hasCount(0);
        colleague.navigate(DraftTab.EDIT.url(id, "file", FORM, "element", "legalRepId"));
        assertThat(colleague.locator("#field-subject")).hasValue("legalRep");
        assertThat(colleague.locator("#field-check option:checked")).hasText("Identity number");
        assertThat(colleague.locator("#field-subject")).isDisabled();
        assertThat(colleague.locator("[data-add]")).hasCount(0);
    }

    private ModelFiles files() {
        return drafts.files(analyst, drafts.get(analyst, id).latestRevision());
    }
}
