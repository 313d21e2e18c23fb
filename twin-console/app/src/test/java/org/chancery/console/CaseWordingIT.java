package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users read words, not codes: in titles, outcomes and errors. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CaseWordingIT {

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
             <process id="sale" name="出售房屋" isExecutable="true">
              <startEvent id="applied" camunda:formRef="sale" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f1" sourceRef="applied" targetRef="grant"/>
              <serviceTask id="grant" camunda:delegateExpression="${notify}"><extensionElements><camunda:properties>
               <camunda:property name="status" value="GRANTED"/></camunda:properties></extensionElements></serviceTask>
              <sequenceFlow id="f2" sourceRef="grant" targetRef="done"/>
              <endEvent id="done"/>
             </process>
            </definitions>""";

    private static final String FORM = """
            {"id": "sale", "type": "default", "components": [
              {"type": "textfield", "key": "unit", "label": "Unit", "properties": {"privacy": "public", "title": "true"}},
              {"type": "textfield", "key": "phone", "label": "Phone", "validate": {"pattern": "^1[0-9]{10}$"}},
              {"type": "textfield", "key": "seller", "label": "Seller", "properties": {"check": "citizen-id"}}]}""";

    private static final String WRONG_NUMBER = "650102199003070031";

    @TempDir
    static Path data;

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        ModelFiles pack = ModelFiles.of(Map.of(
                "sale.bpmn",
                BPMN,
                "sale.form",
                FORM,
                "sale_en.properties",
                "title=Sell a house\ncaseTitle=Sale of unit {0}\noutcome.GRANTED=Sale completed",
                "sale_zh_CN.properties",
                "title=出售房屋\ncaseTitle=出售 {0} 号房屋\noutcome.GRANTED=已过户"));
        engine().models().deploy(DemoAccounts.user("analyst").actor(), "sale", pack.resources());
    }

    @AfterAll
    static void close() {
        console.close();
    }

    private static Engine engine() {
        return console.bean(Engine.class);
    }

    private static String submit(Map<String, Object> values) {
        return engine().cases().start(DemoAccounts.user("founder").actor(), "sale", values, "key" + values);
    }

    @Test
    void titleAndOutcomeAreInTheWordsOfTheServiceAndTheLanguageOfTheUser() {
        String untitled = submit(Map.of());
        String titled = submit(Map.of("unit", "777"));
        Page english = console.openAs("founder", "en", ColorScheme.LIGHT, 390, 844);

        english.navigate("case/" + untitled);
        assertThat(english.locator("h1")).hasText("Sell a house");
        assertThat(english.locator(".case-outcome h2")).hasText("Sale completed");
        screens.check(english, "case-wording", "en");
        english.navigate("cases");
        assertThat(english.locator(".rows")).containsText("Sale of unit 777");
        english.navigate("notifications");
        assertThat(english.locator(".told li").first()).containsText("Sale completed");

        Page chinese = console.openAs("founder");
        chinese.navigate("case/" + titled + "?tab=proof");
        assertThat(chinese.locator("h1")).hasText("出售 777 号房屋");
        assertThat(chinese.locator(".case-head .tag")).hasText("已过户");
        screens.check(chinese, "case-wording", "zh-CN");
        assertThat(screens.findings()).isEmpty();
    }

    @Test
    void formTakesANumberInGroupsAndExplainsAWrongIdentityNumberWithoutThePacksHelp() {
        Page page = console.openAs("founder");
        page.navigate("apply/form/sale");
        page.getByLabel("Phone").fill("139 0991 2345");
        page.getByLabel("Seller").fill(WRONG_NUMBER);
        assertThat(page.getByLabel("Phone")).hasValue("13909912345");

        page.locator("button.primary").click();

        assertThat(page.locator(".screen")).containsText("身份号码的校验位不正确，请核对。");
    }

    @Test
    void apiExplainsAWrongIdentityNumber() {
        Page page = console.openAs("founder");
        String credentials = Base64.getEncoder().encodeToString(("founder:" + DemoAccounts.PASSWORD).getBytes(UTF_8));
        RequestOptions request = RequestOptions.create()
                .setHeader("Authorization", "Basic " + credentials)
                .setHeader("Accept-Language", "zh-CN")
                .setData(Map.of("variables", Map.of("seller", Map.of("value", WRONG_NUMBER))));

        String answer = page.request()
                .post("engine-rest/process-definition/key/sale/start", request)
                .text();

        assertThat(answer).contains("\"message\":\"身份号码的校验位不正确，请核对。\"");
    }
}
