package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.setup.MockMvcBuilders.standaloneSetup;

import com.jayway.jsonpath.JsonPath;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.console.FakeShardRegistry;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/** Tests the error responses to a receipt request that the ledger or engine cannot serve. */
class ApiExceptionHandlerTest {

    private RuntimeException thrown;

    private final Ledger ledger = stub(Ledger.class, "head", new TreeHead(9, new Hash(new byte[Hash.LENGTH])));
    private final Engine engine = stub(Engine.class, "ledger", ledger);
    private final MessageBundles texts =
            new MessageBundles(List.of("org.chancery.console.messages", "org.chancery.engine.messages"));

    private final MockMvc web = standaloneSetup(new CaseController(engine, FakeShardRegistry.only(engine)))
            .setControllerAdvice(new ApiExceptionHandler(
                    texts,
                    new ErrorMessages(
                            texts,
                            new DisplayNameResolver(new InMemoryAccountStore(), person -> false),
                            new DateTimeFormats(ZoneId.of("Asia/Shanghai")))))
            .build();

    @Test
    void ledgerThatCannotAnswerNowSaysWhenToComeBack() throws Exception {
        thrown = new LedgerException.Unavailable("No checkpoint covers 9 leaves yet", null);
        MockHttpServletResponse english = receipt("en");
        assertThat(english.getStatus()).isEqualTo(503);
        assertThat(english.getHeader(HttpHeaders.RETRY_AFTER)).isEqualTo("5");
        assertThat(text(english)).contains("ledger-unavailable", "Nothing was changed", "try again");
        assertThat(text(receipt("zh-CN"))).contains("没有任何更改", "请稍后再试");
        thrown = new LedgerException.NoQuorum("stopped");
        assertThat(receipt("en").getStatus()).isEqualTo(503);
    }

    @Test
    void storeDamageIsLoggedButNotDisclosed() throws Exception {
        for (LedgerException damaged : List.of(
                new LedgerException.DamagedStore("/srv/secret/place", 42, "torn", "restore it"),
                new LedgerException.Unreadable("/srv/secret/place", null))) {
            thrown = damaged;
            MockHttpServletResponse response = receipt("en");
            assertThat(response.getStatus()).isEqualTo(500);
            assertThat(text(response)).contains("ledger-damaged").doesNotContain("secret");
        }
    }

    @Test
    void internalErrorIsNotDisclosed() throws Exception {
        thrown = new EngineException.Failed("### SQL: select … '650102199003074516'", null);
        MockHttpServletResponse response = receipt("en");
        assertThat(response.getStatus()).isEqualTo(500);
        assertThat(text(response)).contains("\"failed\"").doesNotContain("SQL", "650102199003074516");
        thrown = new EngineException.NoQuorum(null);
        assertThat(receipt("en").getStatus()).isEqualTo(503);
    }

    @Test
    void everyRefusalSaysInWordsWhatHappenedAndWhatIsNext() throws Exception {
        UUID record = UUID.fromString("0190a1b2-0000-7000-8000-000000000001");
        for (EngineException error : List.of(
                new EngineException.NotCurrent(null),
                new EngineException.NoQuorum(null),
                new EngineException.UnknownOutcome(record, null),
                new EngineException.NotFound("case", "1"),
                new EngineException.NotPermitted("task.other-department", Map.of("group", "tax")),
                new EngineException.AlreadyDone("task.already-assigned", Map.of("by", "p-1")),
                new EngineException.InvalidInput(List.of()),
                new EngineException.ModelRefused(List.of()),
                new EngineException.Failed("x", null))) {
            thrown = error;
            for (String language : List.of("en", "zh-CN")) {
                MockHttpServletResponse response = receipt(language);
                String detail = JsonPath.read(text(response), "$.detail");
                assertThat(detail)
                        .as(error.code())
                        .isNotEqualTo(error.code())
                        .contains(language.equals("en") ? ". " : "。");
                assertThat(detail).doesNotContain("{", "p-1");
                assertThat((String) JsonPath.read(text(response), "$.code")).isEqualTo(error.code());
                assertThat(response.getContentType()).startsWith("application/problem+json");
            }
        }
        thrown = new EngineException.NotCurrent(null);
        assertThat(text(receipt("en"))).contains("catching up", "nothing was lost", "try again");
        assertThat(text(receipt("zh-CN"))).contains("没有任何丢失", "重试");
    }

    @Test
    void receiptThatIsNotThereIsSaidInWords() throws Exception {
        for (String leaf : List.of("9", "-1", "x")) {
            MockHttpServletResponse response = receipt("en", leaf);
            assertThat(response.getStatus()).isEqualTo(404);
            assertThat(text(response)).contains("not-found", "may not see it", "address");
            assertThat(text(receipt("zh-CN", leaf))).contains("请检查地址");
        }
    }

    private MockHttpServletResponse receipt(String language) throws Exception {
        return receipt(language, "3");
    }

    private MockHttpServletResponse receipt(String language, String leaf) throws Exception {
        return web.perform(get("/api/receipts/" + leaf).header(HttpHeaders.ACCEPT_LANGUAGE, language))
                .andReturn()
                .getResponse();
    }

    private static String text(MockHttpServletResponse response) throws Exception {
        return response.getContentAsString(StandardCharsets.UTF_8);
    }

    /** Stubs one method; all others throw. */
    private <T> T stub(Class<T> type, String method, Object response) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, called, args) -> {
            if (called.getName().equals(method)) {
                return response;
            }
            throw thrown;
        }));
    }
}
