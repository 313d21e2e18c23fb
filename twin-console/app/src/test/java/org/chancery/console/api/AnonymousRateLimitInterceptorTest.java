package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.setup.MockMvcBuilders.webAppContextSetup;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.FakeShardRegistry;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.security.LoginThrottle;
import org.chancery.console.security.PasswordAuthenticationProvider;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.FeatureApi;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.http.RequestRateLimiter;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.TreeHead;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** An anonymous client requests receipts under a configured limit: a burst of three, then one every ten seconds. */
class AnonymousRateLimitInterceptorTest {

    private static final PasswordEncoder ENCODER = new Argon2PasswordEncoder(16, 32, 1, 1024, 1);

    @EnableWebMvc
    static class Web {}

    private Instant now = Instant.parse("2026-11-23T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final GenericWebApplicationContext context = new GenericWebApplicationContext(new MockServletContext());
    private MockMvc web;

    @BeforeEach
    void open() {
        Ledger ledger = stub(Ledger.class, "head", new TreeHead(0, new Hash(new byte[Hash.LENGTH])));
        CaseService cases = stub(CaseService.class, "latestStatus", Optional.empty());
        Engine engine = proxyOf(Engine.class, method -> method.equals("ledger") ? ledger : cases);
        context.registerBean(Engine.class, () -> engine);
        context.registerBean(ShardRegistry.class, () -> FakeShardRegistry.only(engine));
        context.registerBean(MessageBundles.class, () -> new MessageBundles(List.of("org.chancery.console.messages")));
        context.registerBean(
                ErrorMessages.class,
                () -> new ErrorMessages(
                        context.getBean(MessageBundles.class),
                        new DisplayNameResolver(new InMemoryAccountStore(), person -> false),
                        new DateTimeFormats(ZoneOffset.UTC)));
        context.registerBean(RequestRateLimiter.class, () -> new RequestRateLimiter(3, 6, clock));
        context.registerBean(FeatureApi.class, () -> new FeatureApi("/api/maps", List.of("/api/maps/*"), List.of()));
        context.registerBean(
                RouterFunction.class,
                () -> RouterFunctions.route()
                        .GET("/api/maps/*", request -> ServerResponse.ok().build())
                        .build());
        new AnnotatedBeanDefinitionReader(context)
                .register(
                        Web.class,
                        CaseController.class,
                        ApiExceptionHandler.class,
                        AnonymousRateLimitInterceptor.class);
        context.refresh();
        web = webAppContextSetup(context).build();
    }

    @AfterEach
    void close() {
        SecurityContextHolder.clearContext();
        context.close();
    }

    private static <T> T stub(Class<T> type, String method, Object answer) {
        return proxyOf(type, called -> {
            assertThat(called).isEqualTo(method);
            return answer;
        });
    }

    private static <T> T proxyOf(Class<T> type, Function<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, called, args) -> answers.apply(called.getName())));
    }

    private MockHttpServletResponse send(String path, String address, String language) throws Exception {
        return web.perform(
                        get(path).header(HttpHeaders.ACCEPT_LANGUAGE, language).with(request -> {
                            request.setRemoteAddr(address);
                            return request;
                        }))
                .andReturn()
                .getResponse();
    }

    private int status(String address) throws Exception {
        return send("/api/receipts/3", address, "en").getStatus();
    }

    private void advanceClock(int seconds) {
        now = now.plus(Duration.ofSeconds(seconds));
    }

    @Test
    void publicPathOfAFeatureSharesTheLimit() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertThat(send("/api/maps/1", "192.0.2.1", "en").getStatus()).isEqualTo(200);
        }
        assertThat(status("192.0.2.1")).isEqualTo(429);
    }

    @Test
    void limitedClientLearnsWhenToRetryAndIsThenServed() throws Exception {
        assertThat(status("192.0.2.1")).isEqualTo(404);
        assertThat(send("/api/receipts/3/later", "192.0.2.1", "en").getStatus()).isEqualTo(204);
        assertThat(status("192.0.2.1")).isEqualTo(404);
        advanceClock(3);
        for (String path : List.of("/api/receipts/3", "/api/receipts/3/later", "/api/receipts/none")) {
            MockHttpServletResponse rejected = send(path, "192.0.2.1", "en");
            assertThat(rejected.getStatus()).as(path).isEqualTo(429);
            assertThat(rejected.getHeader(HttpHeaders.RETRY_AFTER)).isEqualTo("7");
            assertThat(rejected.getContentType()).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            assertThat(rejected.getContentAsString(StandardCharsets.UTF_8))
                    .contains(
                            "\"code\":\"too-many-requests\"", "\"status\":429", "Nothing was changed", "in 7 seconds");
        }
        assertThat(send("/api/receipts/3", "192.0.2.1", "zh-CN").getContentAsString(StandardCharsets.UTF_8))
                .contains("没有任何更改", "7 秒后重试");
        advanceClock(6);
        assertThat(status("192.0.2.1")).isEqualTo(429);
        advanceClock(1);
        assertThat(status("192.0.2.1")).isEqualTo(404);
        assertThat(status("192.0.2.1")).isEqualTo(429);
        advanceClock(3_600);
        for (int i = 0; i < 3; i++) {
            assertThat(status("192.0.2.1")).isEqualTo(404);
        }
        assertThat(status("192.0.2.1")).isEqualTo(429);
    }

    @Test
    void clientsAreLimitedIndependently() throws Exception {
        for (int i = 0; i < 10; i++) {
            status("192.0.2.1");
            status("2001:db8::1");
        }
        assertThat(status("192.0.2.1")).isEqualTo(429);
        assertThat(status("192.0.2.2")).isEqualTo(404);
        assertThat(status("2001:db8::ffff:1:2:3")).as("the same line").isEqualTo(429);
        assertThat(status("2001:db8:0:1::1")).as("another one").isEqualTo(404);
    }

    @Test
    void signedInUserIsNotLimited() throws Exception {
        for (int i = 0; i < 10; i++) {
            status("192.0.2.1");
        }
        AccountStore accounts = new InMemoryAccountStore(DemoAccounts.accounts(ENCODER));
        PasswordAuthenticationProvider check =
                new PasswordAuthenticationProvider(accounts, ENCODER, new LoginThrottle(clock), true);
        SecurityContextHolder.getContext()
                .setAuthentication(
                        check.authenticate(new UsernamePasswordAuthenticationToken("founder", DemoAccounts.PASSWORD)));
        assertThat(status("192.0.2.1")).isEqualTo(404);
        SecurityContextHolder.clearContext();
        assertThat(status("192.0.2.1")).isEqualTo(429);
    }
}
