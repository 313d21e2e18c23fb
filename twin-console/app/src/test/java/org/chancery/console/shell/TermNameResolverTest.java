package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.audit.FindingMessages;
import org.chancery.audit.StructuredMessage;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.junit.jupiter.api.Test;

/** Tests how witness findings are displayed: ids are replaced by names, but persons are never named. */
class TermNameResolverTest {

    private static final Map<String, Map<String, String>> TEXTS = Map.of(
            "en", Map.of("element.register", "Decide & register", "field.capital", "Registered capital"),
            "zh-CN", Map.of("element.register", "核准登记", "field.capital", "注册资本"));

    private static final String DIAGRAM = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="est" name="开办企业">
              <userTask id="register" name="图中的名称"/><userTask id="issue" name="发照&#10;"/>
              <sequenceFlow id="f-1" sourceRef="register" targetRef="issue"/>
              <sequenceFlow id="f-2" name="否" sourceRef="register" targetRef="end"/>
            </process></definitions>
            """;

    private static String render(Locale locale, String definition, String code, Map<String, String> details) {
        StructuredMessage message =
                new FindingMessages(locale).of(code, "register", details).orElseThrow();
        return String.join(
                "",
                resolver(locale, definition).resolve(message).stream()
                        .map(TermNameResolver.Segment::display)
                        .toList());
    }

    private static String render(Locale locale, String code, Map<String, String> details) {
        return render(locale, "est:1", code, details);
    }

    @Test
    void stepsAndOrganisationsAreCalledByTheirNamesInTheReadersLanguage() {
        Map<String, String> details = Map.of("organisation", "tax", "groups", "amr, seal");
        assertThat(render(Locale.SIMPLIFIED_CHINESE, "other-department", details))
                .isEqualTo("“核准登记”由税务局完成，而它属于市场监管局（登记机关）、公安局（印章）。");
        assertThat(render(Locale.ENGLISH, "other-department", details))
                .isEqualTo("‘Decide & register’ was completed for Taxation;"
                        + " it belongs to Market Regulation (registrar), Public Security (seals).");
    }

    @Test
    void modelWithoutTextsIsReadItself() {
        assertThat(render(Locale.ENGLISH, "wrong-flow", Map.of("taken", "f-1", "expected", "f-2")))
                .isEqualTo("From ‘Decide & register’ the case took the flow from ‘Decide & register’ to ‘发照’;"
                        + " the facts lead to ‘否’.");
        assertThat(render(Locale.SIMPLIFIED_CHINESE, "skipped", Map.of("skipped", "issue, unheard-of")))
                .contains("“发照”、unheard-of");
    }

    @Test
    void termWithoutAModelIsUnchanged() {
        assertThat(render(Locale.ENGLISH, "", "skipped", Map.of("skipped", "issue")))
                .isEqualTo("register was started although issue before it had not been done.");
    }

    @Test
    void personIsDescribedByOrganisationWithTheKeySeparate() {
        Map<String, String> details =
                Map.of("actor", "a2V5LW9uZQ", "actorOrg", "tax", "holder", "a2V5LXR3bw", "holderOrg", "amr");
        assertThat(render(Locale.SIMPLIFIED_CHINESE, "other-holder", details))
                .isEqualTo("“核准登记”由税务局的一名工作人员完成，而领取人是市场监管局（登记机关）的一名工作人员。");
        Map<String, String> colleagues =
                Map.of("actor", "a2V5LW9uZQ", "actorOrg", "amr", "holder", "a2V5LXR3bw", "holderOrg", "amr");
        assertThat(render(Locale.ENGLISH, "other-holder", colleagues))
                .contains(
                        "a clerk of Market Regulation (registrar), although it was assigned to another clerk of Market Regulation");
        assertThat(render(Locale.ENGLISH, "other-holder", Map.of("actor", "k1", "holder", "k2", "actorOrg", "public")))
                .contains("by someone not named here, although");
        StructuredMessage message = new FindingMessages(Locale.ENGLISH)
                .of("other-holder", "register", details)
                .orElseThrow();
        assertThat(resolver(Locale.ENGLISH, "est:1").resolve(message))
                .filteredOn(piece -> piece.raw().isPresent())
                .extracting(piece -> piece.raw().orElseThrow())
                .containsExactly("register", "a2V5LW9uZQ", "a2V5LXR3bw");
    }

    @Test
    void factsAndMomentsAreReportedAsOnOtherScreens() {
        assertThat(render(Locale.SIMPLIFIED_CHINESE, "withheld", Map.of("facts", "capital, secret")))
                .contains("“注册资本”、secret");
        assertThat(render(Locale.ENGLISH, "overdue", Map.of("due", "2026-11-24T01:02:03Z")))
                .contains("24 Nov 2026, 09:02:03");
    }

    @Test
    void recorderIsDescribedByOfficeAndRole() {
        Map<String, String> details = Map.of(
                "of",
                "7",
                "what",
                "skipped",
                "proposer",
                "audit AUDITOR",
                "confirmer",
                "tax ADMINISTRATOR",
                "ground",
                "x");
        assertThat(render(Locale.SIMPLIFIED_CHINESE, "deviation-recorded", details))
                .isEqualTo("第 7 条记录在“核准登记”处的偏离（跳过步骤）已登记：审计局审计员写明理由，税务局管理员确认。理由：x");
        assertThat(render(Locale.ENGLISH, "deviation-recorded", details))
                .contains(
                        "(step skipped) is recorded: Auditor of Audit Office gave the reason, Administrator of Taxation");
        assertThat(render(
                        Locale.ENGLISH,
                        "deviation-proposed",
                        Map.of("of", "7", "what", "k", "organisation", "audit", "role", "AUDITOR", "ground", "x")))
                .isEqualTo("For the deviation of entry 7 at ‘Decide & register’ (k), Audit Office (Auditor)"
                        + " has given a reason: x");
    }

    /** Bidirectional controls and zero-width characters are shown as escapes. */
    @Test
    void nothingHidesInASentence() {
        assertThat(render(
                        Locale.ENGLISH, "", "fact-changed", Map.of("fact", "a\u202eb", "used", "\u200b", "told", "1")))
                .contains("a\\u202eb = \\u200b");
    }

    /** Content from a record or model is rendered as text, never as markup. */
    @Test
    void nothingIsTakenForMarkup() {
        StructuredMessage message = new FindingMessages(Locale.ENGLISH)
                .of("fact-changed", "<b>x</b>", Map.of("fact", "<i>", "used", "<script>", "told", "\"'&"))
                .orElseThrow();
        StructuredMessageParagraph sentence =
                new StructuredMessageParagraph(message, resolver(Locale.ENGLISH, "est:1"));
        assertThat(sentence.getElement().getOuterHTML()).doesNotContain("<b>", "<i>", "<script>");
        assertThat(sentence.getElement().getTextRecursively())
                .isEqualTo("<b>x</b> used <i> = <script>, although it was recorded as \"'&.");
    }

    private static TermNameResolver resolver(Locale locale, String definition) {
        MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));
        return new TermNameResolver(
                definition,
                new ModelTextCache(engine()),
                new DateTimeFormats(ZoneId.of("Asia/Shanghai")),
                locale,
                (key, parameters) -> texts.getTranslation(key, locale, parameters));
    }

    /** Returns a stub engine with one model and its texts. */
    private static Engine engine() {
        ModelService models = stub(
                ModelService.class, (method, arguments) -> method.equals("texts") ? TEXTS.get(arguments[1]) : DIAGRAM);
        return stub(Engine.class, (method, arguments) -> models);
    }

    private interface StubHandler {
        Object handle(String method, Object[] arguments);
    }

    private static <T> T stub(Class<T> type, StubHandler handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> handler.handle(method.getName(), arguments)));
    }
}
