package org.chancery.console.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.junit.jupiter.api.Test;

class CaseStepFormatterTest {

    @Test
    void decisionIsShownWithItsRulesText() {
        CaseService.Step step = step(
                "decision",
                Map.of(
                        "decision",
                        Map.of("key", "est-completeness", "model", "sha", "rules", List.of("name-taken-first"))));
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).format(step))
                .contains("名称与已登记企业相同：一次性告知补正")
                .doesNotContain("name-taken-first", "{", "=");
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).formatTechnical(step))
                .contains("decision.rules = name-taken-first", "decision.model = sha");
    }

    /** A withheld rule differs from no rule: a department is not shown a row that would reveal a withheld fact. */
    @Test
    void ruleThatIsWithheldIsNotSaidToBeNone() {
        CaseService.Step withheld =
                step("decision", Map.of("decision", Map.of("key", "est-completeness", "model", "sha")));
        CaseService.Step none = step(
                "decision", Map.of("decision", Map.of("key", "est-completeness", "model", "sha", "rules", List.of())));
        assertThat(formatter(Locale.ENGLISH).format(withheld))
                .contains("not shown to you")
                .doesNotContain("no rule");
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).format(none)).contains("没有适用的规则");
    }

    @Test
    void aStatusIsTranslated() {
        CaseService.Step step = step("status", Map.of("facts", Map.of("status", "GRANTED_IN_PART")));
        assertThat(formatter(Locale.ENGLISH).format(step)).isEqualTo("Status: Granted in part");
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).format(step)).isEqualTo("状态：部分准予许可");
    }

    @Test
    void openingNamesTheOtherServiceAndCase() {
        Map<String, Object> facts = Map.of("other-case", "X-1");
        CaseService.Step delivered = step("message-delivered", Map.of("opens", true, "name", "review", "facts", facts));
        CaseService.Step received = step("message-received", Map.of("opens", true, "name", "review", "opener", "dog"));

        assertThat(formatter(Locale.ENGLISH).format(delivered)).isEqualTo("Opened a case of review X-1");
        assertThat(formatter(Locale.ENGLISH).format(received)).isEqualTo("Opened by a case of dog");
    }

    @Test
    void deadlinesAreDays() {
        CaseService.Step step = step(
                "deadlines",
                Map.of("facts", Map.of("promised", "2026-11-24T09:00:00Z", "statutory", "2026-11-26T09:00:00Z")));
        assertThat(formatter(Locale.ENGLISH).format(step)).contains("24", "26").doesNotContain("T09", "=", "{");
    }

    @Test
    void messageIsReportedAndLeadsToTheOtherSidesRecord() {
        CaseService.Step received = step("message-received", Map.of("name", "moved", "shard", "east", "entry", 12));
        CaseService.Step returned =
                step("message-returned", Map.of("name", "moved", "shard", "east", "reason", "ended"));

        assertThat(formatter(Locale.ENGLISH).format(received)).isEqualTo("Message received from another case: moved");
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).format(returned)).isEqualTo("消息被退回：moved（对方办件已办结）");
        CounterpartRecord other = CounterpartRecord.of(received).orElseThrow();
        assertThat(other.receiptUrl()).isEqualTo("api/receipts/12?shard=east");
        assertThat(other.ledgerUrl()).startsWith("ledger?").contains("before=13", "shard=east");
        assertThat(CounterpartRecord.of(returned)).isEmpty();
    }

    private static CaseService.Step step(String transition, Map<String, Object> facts) {
        return new CaseService.Step(7, Instant.EPOCH, transition, "completeness", "材料是否齐全", "", "", facts);
    }

    private static CaseStepFormatter formatter(Locale locale) {
        MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));
        return new CaseStepFormatter(
                "est:1",
                new ModelTextCache(engine()),
                new DateTimeFormats(ZoneId.of("Asia/Shanghai")),
                locale,
                (key, parameters) -> texts.getTranslation(key, locale, parameters));
    }

    /** Returns a stub engine with one decision model and no texts. */
    private static Engine engine() {
        ModelService models =
                stub(ModelService.class, Map.of("texts", Map.of(), "findByHash", Optional.of(decision())));
        return stub(Engine.class, Map.of("models", models));
    }

    private static <T> T stub(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> answers.get(method.getName())));
    }

    private static byte[] decision() {
        try {
            return resource("/org/chancery/packs/business-registration/est-completeness.dmn");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static byte[] resource(String path) throws IOException {
        try (InputStream in = CaseStepFormatterTest.class.getResourceAsStream(path)) {
            return in.readAllBytes();
        }
    }
}
